// Checks that a plan from a file is consistent. No value is trusted.
//
// These checks examine the stored fields of a stage, and not its `StageWork`: they must find what `workOf`
// ignores. For example, an edited file can call a stage "rebuild" that changes a setting on every member.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  idOf,
  noObservers,
  renumbered,
  sameEnsemble,
  sortedEnsemble,
} from '../../model/ensemble.js';
import { parseAddress } from '../../model/address.js';
import { parseStoredSetting } from '../../model/change/setting.js';
import { upgradeSteps } from '../../model/change/upgrade.js';
import { familyOf } from '../../model/family.js';
import { hazardIn } from '../../model/releases.js';
import { missingFrom } from '../../model/change.js';
import type { StepKind } from '../../model/stage.js';
import { formatList } from '../../model/wording.js';
import type { Plan, Stage, StageKind, Step } from '../plan.js';
import { traitsOf } from '../platform-traits.js';
import { stagesOfChange } from '../work/added-restarts.js';
import { formatFaults } from '../formats.js';
import { areSecurityRounds } from '../route/setting-rounds.js';
import { type OptionalField, hasPods, workOf } from '../work/stage-work.js';
import { beginsReconfiguration } from '../work/stage-work.js';
import { fullStopHazard, plannedReleases } from '../stage-releases.js';
import { isRequestedFullStop } from '../stage-state.js';
import { refusalOfStage } from '../refused-work.js';

/** A proof counts faults in 3 bits. */
const maxFaults = 7;

/**
 * All reasons why the plan cannot be applied, in complete sentences. Empty for a valid plan. A new rule that the plan of an
 * earlier release can break belongs in later-rules.ts.
 */
export function checkPlan(plan: Plan): readonly string[] {
  if (plan.stages.some(({ kind, recovery }) => kind === 'recover' || recovery !== undefined))
    return ['This is the plan of a recovery. Only `succession recover` runs one, from the present disks.'];
  if (plan.restore !== undefined)
    return ['This is the plan of a restore. Only `succession restore` runs one, from its source.'];
  return [
    ...forbiddenTexts(plan),
    ...unsupportedParts(plan),
    ...contradictionsIn(plan),
    ...halfDoneFaults(plan),
    ...formatFaults(plan),
  ];
}

/** A plan for a half-done change has one stage, which restarts servers, and the state of each server of that stage. */
export function halfDoneFaults({ platform, from, to, stages, halfDone }: Plan): readonly string[] {
  if (halfDone === undefined) return [];
  const [stage, ...others] = stages;
  const named = halfDone.map(({ address }) => address).toSorted();
  return [
    ...(others.length === 0 && stage?.method !== 'reconfigure' && !sameEnsemble(from, to)
      ? []
      : ['A plan with `halfDone` has one stage, which changes the server list by restarts.']),
    ...(named.join() === addressesIn(from, to).toSorted().join()
      ? []
      : ['`halfDone` does not name each server of `from` and `to` exactly once.']),
    // The install of a pod wipes nothing.
    ...(hasPods({ platform }) ? [] : halfDone)
      .filter(({ address, installed }) => installed && stage?.fresh.includes(address) === true)
      .map(({ address }) => `\`fresh\` names ${address}, which has data by \`halfDone\`.`),
  ];
}

/** Addresses and settings reach `zoo.cfg`. A file must not contain any that no release has planned. */
function* forbiddenTexts({ from, to, observers, stages }: Plan): Iterable<string> {
  const changes = [observers, ...stages.map((stage) => stage.observers)].filter(
    (change) => change !== undefined,
  );
  const lists = [
    from,
    to,
    ...changes.flatMap((change) => [change.from, change.to]),
    ...stages.flatMap((stage) => [stage.ensemble, stage.admits ?? []]),
  ];
  const hosts = stages.flatMap((stage) => stage.steps.map((step) => step.host));
  for (const address of new Set([...lists.flatMap((list) => addressesIn(list)), ...hosts]))
    if (!parseAddress(address, 'ip-or-host-name', 'plan').ok)
      yield `${JSON.stringify(address)} is not an address.`;
  for (const { number, settings = {} } of stages) {
    for (const [key, value] of Object.entries(settings)) {
      const setting = parseStoredSetting(`${key}=${value}`, 'plan');
      if (!setting.ok || setting.value[0] !== key)
        yield `Stage ${number} can't set ${JSON.stringify(key)} to this value.`;
    }
  }
}

function* unsupportedParts(plan: Plan): Iterable<string> {
  const { zookeeper, proof, consents } = plan;
  if (familyOf(zookeeper) === undefined) yield `The joining rules of ZooKeeper ${zookeeper} are not known.`;
  const faulty = hazardIn(plannedReleases(plan), 'full-stop-for-list');
  if (changesRunningList(plan) && faulty !== undefined)
    yield `ZooKeeper ${faulty.release} can elect a leader that cannot commit (ZOOKEEPER-3829).`;
  if (proof.faults > maxFaults)
    yield `A proof can have at most ${maxFaults} faults, and this one has ${proof.faults}.`;
  for (const { rule, severity, message } of plan.findings)
    if (severity === 'error') yield `The plan has an error (${rule}): ${message}`;
  const wiped = reinstalledMembers(plan.stages);
  if (wiped.length > 0 && !consents.allowRebuild)
    yield `The stages remove and reinstall ${wiped.join(', ')} without the consent --allow-rebuild.`;
  yield* versionFaults(plan);
  yield* new Set(plan.stages.flatMap((stage) => refusalOfStage(plan.platform, stage)?.message ?? []));
  let reached = plan.from;
  for (const stage of plan.stages) {
    if (!sameEnsemble(stage.from, reached))
      yield `Stage ${stage.number} starts with ${describeEnsemble(stage.from)}, but the previous ensemble is ${describeEnsemble(reached)}.`;
    yield* stageFaults(plan, stage);
    if (stage.method === 'reconfigure') yield* reconfigureFaults(plan, stage);
    reached = stage.ensemble;
  }
  if (!sameEnsemble(reached, plan.to))
    yield `The stages end at ${describeEnsemble(reached)}, not at ${describeEnsemble(plan.to)}.`;
}

/** Each stage of an upgrade continues the one before it, and is a step that the release notes allow. */
function* versionFaults({ zookeeper, stages }: Plan): Iterable<string> {
  let reached = zookeeper;
  for (const { number, upgrade, restarts, from, ensemble } of stages) {
    if (upgrade === undefined) continue;
    if (restarts === undefined || !sameEnsemble(from, ensemble))
      yield `Stage ${number} changes the version, but is no restart with the same server list.`;
    if (upgrade.from !== reached)
      yield `Stage ${number} starts with ZooKeeper ${upgrade.from}, but the previous version is ${reached}.`;
    const steps = upgradeSteps([upgrade.from], [upgrade.to]);
    if (!steps.ok || steps.value.length > 1)
      yield `Stage ${number} goes from ZooKeeper ${upgrade.from} to ${upgrade.to}, which the release notes do not allow in one step.`;
    reached = upgrade.to;
  }
}

/** Whether a stage changes the server list while other members serve. A rebuild and a full stop do not. */
export function changesRunningList({ stages }: Pick<Plan, 'stages'>): boolean {
  return stages.some((stage) => !stage.fullStop && !sameEnsemble(stage.from, stage.ensemble));
}

/** Members that one stage removes and a later stage adds with an empty disk. */
function reinstalledMembers(stages: readonly Stage[]): readonly Address[] {
  return stages.flatMap((stage, index) =>
    stage.fresh.filter(
      (address) =>
        idOf(stage.from, address) === undefined &&
        stages.slice(0, index).some((earlier) => idOf(earlier.from, address) !== undefined),
    ),
  );
}

function* stageFaults(plan: Plan, stage: Stage): Iterable<string> {
  const { consents, idPolicy, halfDone } = plan;
  const { number, from, ensemble, fresh, fullStopFor } = stage;
  const fullStop = isRequestedFullStop(stage);
  const moved = renumbered(from, ensemble);
  if (moved.length > 0 && !fullStop && !consents.allowRenumber)
    yield `Stage ${number} changes the id of ${moved.join(', ')} without a full stop and without the consent --allow-renumber.`;
  if (fullStop && !consents.allowOutage)
    yield `Stage ${number} stops every server without the consent --allow-outage.`;
  const hazard = stage.fullStop ? fullStopHazard(workOf(stage), plannedReleases(plan)) : undefined;
  if (fullStopFor !== undefined && fullStopFor !== hazard?.release)
    yield `Stage ${number} has \`fullStopFor\`, but no full stop that a release of the plan needs.`;
  const addresses = ensemble.map((member) => member.address);
  if (idPolicy === 'sorted' && !sameEnsemble(ensemble, sortedEnsemble(addresses)))
    yield `Stage ${number} ends with ids that do not follow the sorted addresses.`;
  const stale = addresses.filter((address) => idOf(from, address) === undefined && !fresh.includes(address));
  if (stale.length > 0 && halfDone === undefined)
    yield `Stage ${number} adds ${stale.join(', ')} without an empty disk.`;
}

function* reconfigureFaults({ zookeeper }: Plan, stage: Stage): Iterable<string> {
  const { number, from, ensemble, fullStop, observers } = stage;
  if (familyOf(zookeeper) !== '3.5.4')
    yield `Stage ${number} uses reconfiguration, which ZooKeeper ${zookeeper} does not support.`;
  if (fullStop) yield `Stage ${number} stops every server, so no server can change the list.`;
  const keepsList = observers && sameEnsemble(observers.from, observers.to) && sameEnsemble(from, ensemble);
  if (keepsList !== true && Math.min(from.length, ensemble.length) < 2)
    yield `Stage ${number} changes the list of a single server by reconfiguration.`;
}

/**
 * The kinds of stages that can have each field. A new optional field of `Stage` does not compile without a
 * row here.
 */
const kindsWith: Readonly<Record<OptionalField, readonly StageKind[]>> = {
  admits: ['admit'],
  restarts: ['restart'],
  whileStopped: ['restart'],
  settings: ['restart'],
  upgrade: ['restart'],
  reboot: ['restart'],
  keepsPods: ['restart'],
  newPods: ['restart'],
  newConfiguration: ['restart'],
  // Only the stage that `rollback` writes into a journal has it.
  restores: [],
  endsReconfiguration: [],
  recovery: ['recover'],
  move: ['move'],
  // An observer that becomes a voting member stops being an observer in the stage in which it joins.
  observers: ['observers', 'replace', 'grow', 'renumber'],
};

/** What a platform must be able to do for a field of a restart stage. */
const neededCapabilities = [
  ['whileStopped', 'restartOptions'],
  ['settings', 'restartOptions'],
  ['upgrade', 'upgrade'],
  ['keepsPods', 'replicas'],
  ['newPods', 'replicas'],
  ['newConfiguration', 'configurationRollOut'],
] as const;

/** What a stage of one kind is. */
interface KindRules {
  /** The list that says what the stage does. */
  readonly needs?: 'admits' | 'restarts';
  readonly canReconfigure?: true;
  readonly canStopAll?: true;
  /** The only kinds of steps that it can have, if that is fewer than its method allows. */
  readonly steps?: readonly StepKind[];
}

const rulesByKind: Readonly<Record<StageKind, KindRules>> = {
  replace: { canReconfigure: true, canStopAll: true },
  grow: { canReconfigure: true, canStopAll: true },
  shrink: { canReconfigure: true, canStopAll: true },
  renumber: { canStopAll: true },
  rebuild: {},
  move: { steps: ['start', 'update', 'seed', 'stop', 'fence', 'move', 'install'] },
  recover: { canStopAll: true, steps: [] },
  admit: { needs: 'admits' },
  restart: { needs: 'restarts', canStopAll: true, steps: ['restart', 'start'] },
  // Its steps only bring back members that are down.
  observers: { canReconfigure: true, steps: ['start', 'join'] },
};

/** The places where the file says one thing and would do another, each as a complete sentence. */
function* contradictionsIn(plan: Plan): Iterable<string> {
  for (const [index, stage] of plan.stages.entries()) {
    // The engine finds a stage by its number.
    if (stage.number !== index + 1) yield `Stage ${index + 1} of the file has the number ${stage.number}.`;
    const faults = [
      ...fieldFaults(stage),
      // Somebody else has chosen the lists of a half-done change, and its `fresh` names only hosts without data.
      ...(plan.halfDone === undefined ? memberFaults(stage) : []),
      ...stage.steps.flatMap((step) => stepFault(stage, step) ?? []),
      ...restartFaults(plan, stage),
      ...admissionFaults(plan, stage),
      ...movingFaults(plan, stage),
      ...reconfigurationFaults(stage),
    ];
    for (const fault of faults) yield `Stage ${stage.number} has the kind \`${stage.kind}\`, but ${fault}.`;
  }
  yield* observerFaults(plan);
  yield* wholePlanFaults(plan);
}

function* fieldFaults(stage: Stage): Iterable<string> {
  const { needs, canReconfigure, canStopAll } = rulesByKind[stage.kind];
  const values = new Map<string, unknown>(Object.entries(stage));
  for (const [field, kinds] of Object.entries(kindsWith))
    if (values.get(field) !== undefined && !kinds.includes(stage.kind))
      yield `it has \`${field}\`, which only ${kinds.length === 0 ? 'a rollback' : `a stage of the kind ${kinds.join(' or ')}`} can have`;
  if (needs !== undefined && (stage[needs] ?? []).length === 0) yield `it names no host in \`${needs}\``;
  if (stage.method === 'reconfigure' && !canReconfigure) yield 'it has the method `reconfigure`';
  if (isRequestedFullStop(stage) && !canStopAll) yield 'it stops every server';
}

function* memberFaults(stage: Stage): Iterable<string> {
  const { kind, from, ensemble, fresh } = stage;
  if (!listsFit(stage))
    yield sameEnsemble(from, ensemble)
      ? 'its server list does not change'
      : `its server list changes from ${describeEnsemble(from)} to ${describeEnsemble(ensemble)}`;
  const wiped = fresh.filter((address) => idOf(from, address) !== undefined);
  const renewsMember = kind === 'rebuild' || kind === 'move';
  if (renewsMember && (wiped.length !== 1 || fresh.length !== 1))
    yield '`fresh` does not name exactly one member';
  if (!renewsMember && wiped.length > 0) yield `\`fresh\` makes it delete the data of ${formatList(wiped)}`;
}

/** Whether the server list changes as the kind says. */
function listsFit({ kind, from, ensemble }: Stage): boolean {
  const [joining, leaving] = [missingFrom(from, ensemble).length, missingFrom(ensemble, from).length];
  const keepsIds = renumbered(from, ensemble).length === 0;
  switch (kind) {
    case 'recover':
      return keepsIds;
    case 'replace':
      return keepsIds && joining > 0 && leaving === joining;
    case 'grow':
      return keepsIds && joining > 0 && leaving === 0;
    case 'shrink':
      return keepsIds && joining === 0 && leaving > 0;
    case 'renumber':
      return !keepsIds;
    case 'rebuild':
    case 'move':
    case 'admit':
    case 'restart':
    case 'observers':
      return sameEnsemble(from, ensemble);
  }
}

function stepFault(stage: Stage, { id, kind, host }: Step): string | null {
  const { from, ensemble, fresh, restarts } = stage;
  const isOfFullStop = kind === 'stop' && stage.kind === 'restart' && stage.fullStop;
  if (rulesByKind[stage.kind].steps?.includes(kind) === false && !isOfFullStop)
    return `step ${id} is \`${kind}\``;
  if (kind === 'move' && stage.move?.member !== host)
    return `step ${id} moves ${host}, which \`move\` does not name`;
  if (kind === 'install' && !fresh.includes(host))
    return `step ${id} installs ${host}, which is not in \`fresh\``;
  if (kind === 'restart' && restarts?.includes(host) === false)
    return `step ${id} restarts ${host}, which is not in \`restarts\``;
  if (kind === 'add' && idOf(from, host) !== undefined)
    return `step ${id} adds ${host}, which is a member already`;
  if (kind === 'remove' && idOf(ensemble, host) !== undefined)
    return `step ${id} removes ${host}, which stays a member`;
  return null;
}

function* restartFaults(
  { platform, observers = noObservers, findings }: Plan,
  stage: Stage,
): Iterable<string> {
  if (stage.kind !== 'restart') return;
  const { from, restarts = [], newConfiguration } = stage;
  const servers = addressesIn(from, observers.from);
  for (const [index, host] of restarts.entries()) {
    if (!servers.includes(host))
      yield `\`restarts\` names ${host}, which is neither a member nor an observer`;
    if (restarts.indexOf(host) < index) yield `\`restarts\` names ${host} twice`;
  }
  const isPlain = [stage.reboot, stage.upgrade, stage.whileStopped].every((field) => field === undefined);
  if (isRequestedFullStop(stage) && !(isPlain && traitsOf(platform).capabilities.restartOptions))
    yield 'it stops every server';
  else if (stage.fullStop && stage.steps.every(({ kind }) => kind !== 'stop'))
    yield 'it stops every server, which its steps do not show';
  yield* stage.reboot === undefined ? capabilityFaults(platform, stage) : rebootProblems(stage);
  if (newConfiguration === undefined) return;
  if (from.some(({ address }) => !restarts.includes(address)))
    yield 'it gives a new configuration to only some members';
  if (newConfiguration.changes.length === 0) yield '`newConfiguration` names no change';
  // A change request shows the settings through their findings.
  for (const { key } of newConfiguration.changes)
    if (!findings.some(({ rule, subject }) => rule === 'changed-setting' && subject === key))
      yield `no finding shows that it changes ${key}`;
}

function* capabilityFaults(platform: string, stage: Stage): Iterable<string> {
  const { capabilities, title } = traitsOf(platform);
  for (const [field, capability] of neededCapabilities)
    if (stage[field] !== undefined && !capabilities[capability])
      yield `it has \`${field}\`, which a run on ${title} can't carry out`;
}

/** A platform that reboots can also run the operator's command before it. */
function* rebootProblems(stage: Stage): Iterable<string> {
  for (const field of ['settings', 'upgrade', 'newConfiguration', 'keepsPods'] as const)
    if (stage[field] !== undefined) yield `it has both \`reboot\` and \`${field}\``;
}

function* reconfigurationFaults(stage: Stage): Iterable<string> {
  if (!beginsReconfiguration(stage)) return;
  if (stage.from.some(({ address }) => stage.restarts?.includes(address) !== true))
    yield 'it turns reconfiguration on, and does not restart all members';
}

function* movingFaults({ platform, stages }: Plan, stage: Stage): Iterable<string> {
  const { kind, number, from, fresh, steps, move } = stage;
  if (kind !== 'move') return;
  if (move === undefined) {
    yield 'it has no `move`';
    return;
  }
  const { capabilities, title } = traitsOf(platform);
  if (!capabilities.moves) yield `a member of ${title} can't move`;
  if (!fresh.includes(move.member) || move.from.host !== move.member)
    yield `\`fresh\` and \`move.from.host\` do not both name ${move.member}`;
  if (idOf(from, move.to.host) !== undefined || move.to.identity === move.from.identity)
    yield `its new machine ${move.to.host} is that of a member`;
  const order = steps.filter(({ host }) => host === move.member).map((step) => step.kind);
  if (!/^(?:seed,)?(?:stop,)?fence,move,install$/.test(order.join()))
    yield `the steps of ${move.member} are not seed, stop, fence, move and install`;
  const restarted = stages[number]?.restarts ?? [];
  if (move.stale.some((address) => !restarted.includes(address)))
    yield `the next stage does not restart ${formatList(move.stale)}`;
}

function* admissionFaults(
  { stages, quorumKerberos }: Plan,
  { kind, number, from, admits = [] }: Stage,
): Iterable<string> {
  if (kind !== 'admit') return;
  if (quorumKerberos !== true) yield 'the plan has no `quorumKerberos`';
  const later = stages.filter((stage) => stage.number > number);
  const joining = addressesIn(
    ...later.flatMap(({ ensemble, observers = noObservers }) => [ensemble, observers.to]),
  );
  for (const { address } of admits)
    if (idOf(from, address) !== undefined || !joining.includes(address))
      yield `\`admits\` names ${address}, which no later stage adds`;
}

/** The views take the observers from the plan, and the engine takes them from the stages. */
function* observerFaults({ observers: whole = noObservers, stages }: Plan): Iterable<string> {
  if (whole.rebuilt !== undefined) yield 'The plan has `observers.rebuilt`, which only a stage can have.';
  let present = whole.from;
  for (const { number, kind, ensemble, observers } of stages) {
    const { from, to, rebuilt = [] } = observers ?? { from: present, to: present };
    if (!sameEnsemble(from, present))
      yield `Stage ${number} starts with the observers ${listWords(from)}, but the previous observers are ${listWords(present)}.`;
    const unpromoted = from.filter(({ address }) => idOf(ensemble, address) === undefined);
    const changesMore = rebuilt.length > 0 || !sameEnsemble(to, unpromoted);
    if (to.some(({ address }) => idOf(ensemble, address) !== undefined))
      yield `After stage ${number}, a host is both a member and an observer.`;
    else if (changesMore !== (kind === 'observers'))
      yield `Stage ${number} has the kind \`${kind}\`, but it changes ${changesMore ? 'observers' : 'no observer'}.`;
    for (const address of rebuilt)
      if (idOf(from, address) === undefined || idOf(to, address) === undefined)
        yield `Stage ${number} rebuilds ${address}, which is not an observer before and after the stage.`;
    present = to;
  }
  if (stages.length > 0 && !sameEnsemble(present, whole.to))
    yield `The stages end with the observers ${listWords(present)}, not with ${listWords(whole.to)}.`;
}

function listWords(observers: Stage['from']): string {
  return observers.length === 0 ? '(none)' : describeEnsemble(observers);
}

function* wholePlanFaults({ stages, plannedTasks }: Plan): Iterable<string> {
  // The title of a plan names one restart, or one upgrade, and DC/OS chooses its tasks for the whole plan.
  const ofChange = stagesOfChange(stages);
  const restart = ofChange.find((stage) => stage.kind === 'restart');
  if (
    !areSecurityRounds(stages) &&
    restart !== undefined &&
    ofChange.length > 1 &&
    ofChange.some(({ upgrade }) => upgrade === undefined)
  )
    yield `Stage ${restart.number} is a restart, so the plan can have no other stage, unless all stages belong to one upgrade.`;
  const upgrades = stages.flatMap(({ upgrade }) => upgrade ?? []);
  if (upgrades.length > 0 && upgrades.every(({ from, to }) => from === to))
    yield 'The plan has `upgrade`, but no stage changes the version.';
  if (plannedTasks !== undefined && plannedTasks.stages.length !== stages.length)
    yield `\`plannedTasks\` has tasks for ${plannedTasks.stages.length} stages, but the plan has ${stages.length}.`;
}
