// Predicts on which hosts a Mesos master runs during each step. It stops with the ZooKeeper of its host, and
// starts again only when enough ZooKeeper servers serve.

import { type Address, type Ensemble, idOf, quorumOf } from '../../model/ensemble.js';
import type { ServiceGate, Stage, Step } from '../plan.js';

/** For a plan that does not know its version of DC/OS: the gate with the longest wait. */
export const assumedServiceGate: ServiceGate = 'all';

/** What a step does to the Mesos masters. */
export interface MesosStep {
  readonly stage: Stage;
  readonly step: Step;
  /** Whether the other masters are a quorum while the step works on its host. */
  readonly hasQuorumDuring: boolean;
  readonly hasQuorumAfter: boolean;
  /** Whether the step lets at least one master start. */
  readonly startsMaster: boolean;
}

/** One entry for each step. All stages are followed together, because a master can wait from one into the next. */
export function mesosSteps(stages: readonly Stage[], gate: ServiceGate): readonly MesosStep[] {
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
      const others = up.size;
      const hasQuorumDuring = others >= quorumNow(lists, up, stage);
      for (const [address, list] of lists)
        if (step.serving.includes(address) && canStart(gate, list, step.serving)) up.add(address);
      const hasQuorumAfter = up.size >= quorumNow(lists, up, stage);
      return { stage, step, hasQuorumDuring, hasQuorumAfter, startsMaster: up.size > others };
    }),
  );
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
      // Not on DC/OS: Exhibitor writes the configuration.
      break;
  }
}

function canStart(gate: ServiceGate, list: Ensemble, serving: readonly Address[]): boolean {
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
 * The smallest quorum in the configuration of a running master. If none runs, the quorum of the stage's first
 * list.
 */
function quorumNow(lists: ReadonlyMap<Address, Ensemble>, up: ReadonlySet<Address>, { from }: Stage): number {
  const quorums = [...up].map((address) => quorumOf((lists.get(address) ?? from).length));
  return Math.min(...(quorums.length === 0 ? [quorumOf(from.length)] : quorums));
}
