// Finds steps during which Mesos has no quorum, because services of restarted masters wait for ZooKeeper.

import { formatList } from '../../../model/wording.js';
import { type Address, type Ensemble, idOf, quorumOf } from '../../../model/ensemble.js';
import type { Finding, Stage, Step } from '../../../planner/plan.js';
import type { BootstrapGate } from '../versions.js';

/** One warning for all steps after which Mesos has fewer masters than its quorum. */
export function serviceFindings(stages: readonly Stage[], gate: BootstrapGate): readonly Finding[] {
  const gaps = stepsWithoutQuorum(stages, gate);
  if (gaps.length === 0) return [];
  return [
    {
      rule: 'services-wait',
      severity: 'warning',
      subject: formatList([...new Set(gaps.map((step) => step.host))]),
      message: `Mesos has no quorum after ${gaps.length === 1 ? 'step' : 'steps'} ${formatList(gaps.map((step) => step.id))}: ${waitReasons[gate]}. Tasks continue, but Mesos starts no new ones.`,
      remedy: 'Do not pause within these steps: Mesos does not replace failed tasks until it has a quorum.',
    },
  ];
}

/** When the services of a restarted master start. */
export const waitReasons: Readonly<Record<BootstrapGate, string>> = {
  all: 'the services of a restarted master wait until every ZooKeeper of its list serves',
  majority: 'the services of a restarted master wait until a majority of its list serves',
  own: 'the services of a restarted master wait until its own ZooKeeper serves',
};

/**
 * The steps after which Mesos cannot write, although it could at the start. All stages are followed together,
 * because services can wait from one stage into the next.
 */
function stepsWithoutQuorum(stages: readonly Stage[], gate: BootstrapGate): readonly Step[] {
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
    stage.steps.filter((step) => {
      applyStep(step, stage, lists, up);
      for (const [address, list] of lists)
        if (step.serving.includes(address) && canStart(gate, list, step.serving)) up.add(address);
      return up.size < quorumNow(lists, up, stage);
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

function canStart(gate: BootstrapGate, list: Ensemble, serving: readonly Address[]): boolean {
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
