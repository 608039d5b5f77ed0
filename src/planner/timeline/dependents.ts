// Predicts on which hosts the dependent service runs during each step. It stops with the ZooKeeper of its host, and
// starts again only when enough ZooKeeper servers serve.

import { type Address, type Ensemble, idOf, quorumOf } from '../../model/ensemble.js';
import type { ServiceGate, Stage, Step } from '../plan.js';
import { earlyStartIn, type GateBasis, usualGate, gateOfUpdated } from '../shortcuts.js';

/** What a step does to the dependent service. */
export interface DependentStep {
  readonly stage: Stage;
  readonly step: Step;
  /** Whether it runs on a quorum of the other hosts while the step works on its host. */
  readonly hasQuorumDuring: boolean;
  readonly hasQuorumAfter: boolean;
  /** The hosts on which it runs after the step. */
  readonly running: readonly Address[];
  /** The hosts on which a shortcut starts it after the step. */
  readonly early: readonly Address[];
  /** Whether the step lets it start on a host, and how. */
  readonly starts: 'nowhere' | 'early' | 'by-gate';
}

/** One entry for each step. All stages are followed together, because a member can wait from one into the next. */
export function dependentSteps(stages: readonly Stage[], basis: GateBasis): readonly DependentStep[] {
  const [first] = stages;
  if (first === undefined) return [];
  const lists = new Map<Address, Ensemble>(first.from.map((member) => [member.address, first.from]));
  // The services of a member that is down at the start do not run.
  const serving = first.steps[0]?.serving ?? [];
  const touched = first.steps.map((step) => step.host);
  const up = new Set(
    first.from
      .map((member) => member.address)
      .filter((address) => serving.includes(address) || touched.includes(address)),
  );
  return stages.flatMap((stage) =>
    stage.steps.map((step) => {
      applyStep(step, stage, lists, up);
      const hasQuorumDuring = up.size >= quorumNow(lists, up, stage);
      const waiting = [...lists].filter(([address]) => step.serving.includes(address) && !up.has(address));
      const started = waiting.filter(
        ([address, list]) =>
          startsEarly(basis, stage, address) || isServiceGateOpen(usualGate(basis), list, step.serving),
      );
      for (const [address] of started) up.add(address);
      const hasShortcut = earlyStartIn(basis, stage.from, stage.ensemble) !== null;
      const early = started
        .map(([address]) => address)
        .filter((host) => hasShortcut && !stage.fresh.includes(host));
      const starts = started.length === 0 ? 'nowhere' : early.length > 0 ? 'early' : 'by-gate';
      const hasQuorumAfter = up.size >= quorumNow(lists, up, stage);
      return { stage, step, hasQuorumDuring, hasQuorumAfter, running: [...up], early, starts };
    }),
  );
}

/** Whether it starts on `host` without a wait for other members. The first start on a new member always waits for the gate of the platform. */
export function startsEarly(basis: GateBasis, { from, ensemble, fresh }: Stage, host: Address): boolean {
  return gateOfUpdated(basis, from, ensemble) !== usualGate(basis) && !fresh.includes(host);
}

/**
 * Effect of a step on the services of its host. They stop with the server and start when their condition
 * holds.
 */
function applyStep(step: Step, stage: Stage, lists: Map<Address, Ensemble>, up: Set<Address>): void {
  switch (step.kind) {
    case 'stop':
    case 'fence':
    case 'remove':
      up.delete(step.host);
      if (idOf(stage.ensemble, step.host) === undefined) lists.delete(step.host);
      break;
    case 'install':
    case 'update':
    case 'join':
    case 'add':
      up.delete(step.host);
      lists.set(step.host, stage.ensemble);
      break;
    case 'start':
    case 'restart':
      up.delete(step.host);
      break;
    case 'seed':
    case 'move':
      // A seed is no member.
      break;
  }
}

/** Whether the dependent service can start on a serving member that has this server list. */
export function isServiceGateOpen(gate: ServiceGate, list: Ensemble, serving: readonly Address[]): boolean {
  const there = list.filter((member) => serving.includes(member.address)).length;
  switch (gate) {
    case 'all':
      return there === list.length;
    case 'majority':
      return there >= quorumOf(list.length);
    case 'own':
      return true;
  }
}

/**
 * The smallest quorum in the configuration of a running member. If none runs, the quorum of the stage's first
 * list.
 */
function quorumNow(lists: ReadonlyMap<Address, Ensemble>, up: ReadonlySet<Address>, { from }: Stage): number {
  const quorums = [...up].map((address) => quorumOf((lists.get(address) ?? from).length));
  return Math.min(...(quorums.length === 0 ? [quorumOf(from.length)] : quorums));
}
