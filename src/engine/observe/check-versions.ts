// In an upgrade, compares the versions that the servers report with those of the stage.

import { compareVersions, endsWayBack } from '../../model/change/upgrade.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { serverReports } from '../../model/server-report.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { otherVersionFault } from '../contract/host-problem.js';
import { leadersOf, type Services, servingOf } from './cluster-snapshot.js';
import type { RunState } from '../journal/run-state.js';

/** A server that runs neither version of the stage, although no step has changed it (`changed`). Null: none. */
export function unplannedVersion(
  { upgrade, restarts = [] }: Stage,
  services: Services,
  changed: readonly Address[] = [],
): Failure | null {
  if (upgrade === undefined) return null;
  const { from, to } = upgrade;
  for (const [address, { version }] of services) {
    if (version === null || changed.includes(address)) continue;
    const restarted = restarts.includes(address);
    if (restarted ? version === from || version === to : compareVersions(version, to) >= 0) continue;
    return {
      code: 'wrong-version',
      responsible: 'operator',
      message: `${address} runs ZooKeeper ${version}, but the plan expects ${restarted ? from : to}`,
      servers: serverReports(services),
      seen: [],
      expected: `ZooKeeper ${from} before the step of a member, ${to} after it`,
      next: [`install the expected version on ${address}, or make the plan again from the running ensemble`],
    };
  }
  return null;
}

/**
 * Why the run must stop after a gate; null: each server runs the version that it should. After a resume, a server that came back with
 * another version gets its step again.
 */
export function wrongVersion(
  state: RunState,
  stage: Stage,
  { servers }: StageState,
  services: Services,
): Failure | null {
  if (stage.upgrade === undefined) return null;
  const { to } = stage.upgrade;
  const steps = state.stages.find(({ number }) => number === stage.number)?.steps ?? [];
  const acted = steps.filter(({ session, result }) => session === state.resumes && result === 'done');
  for (const { address, holds } of servers) {
    const version = services.get(address)?.version ?? to;
    const isDue = holds === 'to' || acted.some(({ step }) => step.host === address);
    if (version === to || !isDue || stage.restarts?.includes(address) !== true) continue;
    const { seen, remedy } = otherVersionFault(address, version, to);
    return {
      code: 'wrong-version',
      responsible: 'operator',
      message: seen,
      servers: serverReports(services),
      seen: [],
      expected: `the command of --while-stopped makes the service start ZooKeeper ${to}`,
      next: [remedy],
    };
  }
  // A rollback begins with any version.
  const changed = steps.map(({ step }) => step.host);
  return state.undoes === null ? unplannedVersion(stage, services, changed) : null;
}

/** Why the former version can't return in the stage that `undoing` undoes; null: it can. `services`: what the members report now. */
export function noWayBack(state: RunState, undoing: Stage, services: Services): Failure | null {
  const { upgrade, ensemble, number } = undoing;
  if (upgrade === undefined || !endsWayBack({ from: upgrade.to, to: upgrade.from })) return null;
  const { steps = [], epochBefore = null } = state.stages.find((one) => one.number === number - 1) ?? {};
  const isOld = (address: Address): boolean => (services.get(address)?.version ?? upgrade.to) === upgrade.to;
  const members = addressesIn(ensemble);
  if (steps.every(({ result }) => result === 'failed') && members.every(isOld)) return null;
  const planned = state.plan.stages.find((one) => one.number === number - 1)?.restarts ?? [];
  const [leader] = leadersOf(services);
  const epoch = leader !== undefined && isOld(leader) ? (services.get(leader)?.epoch ?? null) : null;
  // After at most one election, all leaders of the stage are known: the first and the present one.
  const areKnown = epoch !== null && epochBefore !== null && epoch <= epochBefore + 1;
  if (areKnown && members.every((address) => planned.includes(address))) return null;
  return {
    code: 'no-way-back',
    responsible: 'operator',
    message: `no rollback to ZooKeeper ${upgrade.to}: a server with ${upgrade.from} can have led, and ${upgrade.to} can't read all that it writes`,
    servers: serverReports(services),
    seen: [],
    expected: `only servers with ${upgrade.to} have led`,
    next: [],
  };
}

/**
 * Why a rollback that has begun must not take this member down; null: it can. The leader can change between two steps. A member that
 * is down already gets its step: that takes nothing away.
 */
export function lostWayBack(
  state: RunState,
  stage: Stage,
  { host }: PlannedStep,
  services: Services,
): Failure | null {
  const failure = servingOf(services).includes(host) ? noWayBack(state, stage, services) : null;
  if (failure === null) return null;
  const commands = [
    { command: `succession runs --abandon ${state.run}`, purpose: 'end the rollback' },
    {
      command: `succession apply --upgrade-to ${stage.upgrade?.from} --while-stopped COMMAND`,
      purpose: 'then upgrade the other members again',
    },
  ];
  return { ...failure, commands };
}
