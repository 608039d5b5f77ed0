// Finds the places where a plan file says one thing and would do another.
//
// The views describe a stage by its `kind`. The engine acts on its server lists and on its other fields. The planner keeps both in
// agreement, but an edited file can call a stage "rebuild" that changes a setting on every member.

import { missingFrom } from '../../model/change.js';
import {
  addressesIn,
  describeEnsemble,
  idOf,
  noObservers,
  renumbered,
  sameEnsemble,
} from '../../model/ensemble.js';
import type { StepKind } from '../../model/stage.js';
import { formatList } from '../../model/wording.js';
import type { Plan, Stage, StageKind, Step } from '../plan.js';
import { traitsOf } from '../platform-traits.js';

/** The fields that a stage can lack. */
type OptionalField = {
  [Field in keyof Stage]-?: undefined extends Stage[Field] ? Field : never;
}[keyof Stage];

/** The kinds of stages that can have each field. A new optional field of `Stage` does not compile without a row here. */
const kindsWith: Readonly<Record<OptionalField, readonly StageKind[]>> = {
  admits: ['admit'],
  restarts: ['restart'],
  whileStopped: ['restart'],
  settings: ['restart'],
  upgrade: ['restart'],
  newConfiguration: ['restart'],
  // Only the stage that `rollback` writes into a journal has it.
  restores: [],
  // An observer that becomes a voting member stops being an observer in the stage in which it joins.
  observers: ['observers', 'replace', 'grow', 'renumber'],
};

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
  admit: { needs: 'admits' },
  restart: { needs: 'restarts', steps: ['restart', 'start'] },
  // Its steps only bring back members that are down.
  observers: { canReconfigure: true, steps: ['start', 'join'] },
};

/** Each contradiction as a complete sentence. */
export function* contradictionsIn(plan: Plan): Iterable<string> {
  for (const [index, stage] of plan.stages.entries()) {
    // The engine finds a stage by its number.
    if (stage.number !== index + 1) yield `Stage ${index + 1} of the file has the number ${stage.number}.`;
    const faults = [
      ...fieldFaults(stage),
      ...memberFaults(stage),
      ...stage.steps.flatMap((step) => stepFault(stage, step) ?? []),
      ...restartFaults(plan, stage),
      ...admissionFaults(plan, stage),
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
  if (stage.fullStop && !canStopAll) yield 'it stops every server';
}

function* memberFaults(stage: Stage): Iterable<string> {
  const { kind, from, ensemble, fresh } = stage;
  if (!listsFit(stage))
    yield sameEnsemble(from, ensemble)
      ? 'its server list does not change'
      : `its server list changes from ${describeEnsemble(from)} to ${describeEnsemble(ensemble)}`;
  const wiped = fresh.filter((address) => idOf(from, address) !== undefined);
  if (kind === 'rebuild' && (wiped.length !== 1 || fresh.length !== 1))
    yield '`fresh` does not name exactly one member';
  if (kind !== 'rebuild' && wiped.length > 0)
    yield `\`fresh\` makes it delete the data of ${formatList(wiped)}`;
}

/** Whether the server list changes as the kind says. */
function listsFit({ kind, from, ensemble }: Stage): boolean {
  const [joining, leaving] = [missingFrom(from, ensemble).length, missingFrom(ensemble, from).length];
  const keepsIds = renumbered(from, ensemble).length === 0;
  switch (kind) {
    case 'replace':
      return keepsIds && joining > 0 && leaving === joining;
    case 'grow':
      return keepsIds && joining > 0 && leaving === 0;
    case 'shrink':
      return keepsIds && joining === 0 && leaving > 0;
    case 'renumber':
      return !keepsIds;
    case 'rebuild':
    case 'admit':
    case 'restart':
    case 'observers':
      return sameEnsemble(from, ensemble);
  }
}

function stepFault(stage: Stage, { id, kind, host }: Step): string | null {
  const { from, ensemble, fresh, restarts } = stage;
  if (rulesByKind[stage.kind].steps?.includes(kind) === false) return `step ${id} is \`${kind}\``;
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
  const { supervised, title } = traitsOf(platform);
  const unsupported = supervised
    ? (['whileStopped', 'settings', 'upgrade'] as const)
    : (['newConfiguration'] as const);
  for (const field of unsupported)
    if (stage[field] !== undefined) yield `it has \`${field}\`, which a run on ${title} can't carry out`;
  if (newConfiguration === undefined) return;
  if (from.some(({ address }) => !restarts.includes(address)))
    yield 'it gives a new configuration to only some members';
  if (newConfiguration.changes.length === 0) yield '`newConfiguration` names no change';
  // A change request shows the settings through their findings.
  for (const { key } of newConfiguration.changes)
    if (!findings.some(({ rule, subject }) => rule === 'changed-setting' && subject === key))
      yield `no finding shows that it changes ${key}`;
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
  const restart = stages.find(({ kind }) => kind === 'restart');
  if (restart !== undefined && stages.length > 1 && stages.some(({ upgrade }) => upgrade === undefined))
    yield `Stage ${restart.number} is a restart, so the plan can have no other stage, unless all stages belong to one upgrade.`;
  const upgrades = stages.flatMap(({ upgrade }) => upgrade ?? []);
  if (upgrades.length > 0 && upgrades.every(({ from, to }) => from === to))
    yield 'The plan has `upgrade`, but no stage changes the version.';
  if (plannedTasks !== undefined && plannedTasks.stages.length !== stages.length)
    yield `\`plannedTasks\` has tasks for ${plannedTasks.stages.length} stages, but the plan has ${stages.length}.`;
}
