// Checks that a plan from a file is consistent. No value is trusted.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  idOf,
  renumbered,
  sameEnsemble,
  sortedEnsemble,
} from '../../model/ensemble.js';
import { parseAddress } from '../../model/address.js';
import { parseSetting } from '../../model/change/setting.js';
import { upgradeSteps } from '../../model/change/upgrade.js';
import { familyOf, hasRollingChangeBug } from '../../model/family.js';
import type { Plan, Stage } from '../plan.js';
import { contradictionsIn } from './contradictions.js';

/** A proof counts faults in 3 bits. */
const maxFaults = 7;

/** All reasons why the plan cannot be applied, in complete sentences. Empty for a valid plan. */
export function checkPlan(plan: Plan): readonly string[] {
  return [...forbiddenTexts(plan), ...unsupportedParts(plan), ...contradictionsIn(plan)];
}

/** Addresses and settings reach `zoo.cfg`. A file must not contain any that the options refuse. */
function* forbiddenTexts({ from, to, observers, stages }: Plan): Iterable<string> {
  const changes = [observers, ...stages.map((stage) => stage.observers)].filter((one) => one !== undefined);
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
      const setting = parseSetting(`${key}=${value}`, 'plan');
      if (!setting.ok || setting.value[0] !== key)
        yield `Stage ${number} can't set ${JSON.stringify(key)} to this value.`;
    }
  }
}

function* unsupportedParts(plan: Plan): Iterable<string> {
  const { zookeeper, proof, consents } = plan;
  if (familyOf(zookeeper) === undefined) yield `The joining rules of ZooKeeper ${zookeeper} are not known.`;
  if (changesRunningList(plan) && hasRollingChangeBug(zookeeper))
    yield `ZooKeeper ${zookeeper} can elect a leader that cannot commit (ZOOKEEPER-3829).`;
  if (proof.faults > maxFaults)
    yield `A proof can have at most ${maxFaults} faults, and this one has ${proof.faults}.`;
  for (const { rule, severity, message } of plan.findings)
    if (severity === 'error') yield `The plan has an error (${rule}): ${message}`;
  const wiped = reinstalledMembers(plan.stages);
  if (wiped.length > 0 && !consents.allowRebuild)
    yield `The stages remove and reinstall ${wiped.join(', ')} without the consent --allow-rebuild.`;
  yield* versionFaults(plan);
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

function* stageFaults({ consents, idPolicy }: Plan, stage: Stage): Iterable<string> {
  const { number, from, ensemble, fresh, fullStop } = stage;
  const moved = renumbered(from, ensemble);
  if (moved.length > 0 && !fullStop && !consents.allowRenumber)
    yield `Stage ${number} changes the id of ${moved.join(', ')} without a full stop and without the consent --allow-renumber.`;
  if (fullStop && !consents.allowOutage)
    yield `Stage ${number} stops every server without the consent --allow-outage.`;
  const addresses = ensemble.map((member) => member.address);
  if (idPolicy === 'sorted' && !sameEnsemble(ensemble, sortedEnsemble(addresses)))
    yield `Stage ${number} ends with ids that do not follow the sorted addresses.`;
  const stale = addresses.filter((address) => idOf(from, address) === undefined && !fresh.includes(address));
  if (stale.length > 0) yield `Stage ${number} adds ${stale.join(', ')} without an empty disk.`;
}

function* reconfigureFaults({ zookeeper }: Plan, stage: Stage): Iterable<string> {
  const { number, from, ensemble, fullStop } = stage;
  if (familyOf(zookeeper) !== '3.5.4')
    yield `Stage ${number} uses reconfiguration, which ZooKeeper ${zookeeper} does not support.`;
  if (fullStop) yield `Stage ${number} stops every server, so no server can change the list.`;
  if (Math.min(from.length, ensemble.length) < 2)
    yield `Stage ${number} changes the list of a single server by reconfiguration.`;
}
