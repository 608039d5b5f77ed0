// Tasks that add and remove observers. Each can be interrupted at any point and repeated.

import { missingFrom } from '../../../model/change.js';
import { type Address, idOf, sameEnsemble } from '../../../model/ensemble.js';
import { isFenced } from '../../../engine/observe/stage-state.js';
import { type Outcome } from '../../../engine/contract/platform.js';
import { stampOf } from '../../../engine/contract/action.js';
import type { Task, TaskContext, TaskReading } from '../../../engine/contract/task.js';
import type { Stage } from '../../../planner/plan.js';
import {
  isAbsent,
  listTask,
  type ObserverStage,
  type ObserverWork,
  reconfigureTask,
} from './observer-lists.js';
import { readObserver, waitUntilServes } from './read-observer.js';

/** Whether this stage changes observers. */
export function changesObservers(stage: Stage): stage is ObserverStage {
  return stage.observers !== undefined;
}

/** An observer that becomes a voting member stops first: its server must not have two roles. */
export function tasksBeforeStage(work: ObserverWork, stage: ObserverStage): readonly Task[] {
  const { from, to } = stage.observers;
  const promoted = missingFrom(to, from).filter((address) => idOf(stage.ensemble, address) !== undefined);
  if (promoted.length === 0) return [];
  return [
    // Otherwise the leader still takes it for an observer when it returns.
    ...(stage.method === 'reconfigure' ? [reconfigureTask(work, stage)] : []),
    ...promoted.map((address) => stopTask(work, stage, address)),
  ];
}

/** Rebuilt observers start first, one after the other, then new ones. When they serve, the files of all servers get the new list, and the outgoing observers stop. */
export function tasksAfterStage(work: ObserverWork, stage: ObserverStage): readonly Task[] {
  const { from, to, rebuilt = [] } = stage.observers;
  const outgoing = missingFrom(to, from).filter((address) => idOf(stage.ensemble, address) === undefined);
  return [
    ...[...rebuilt, ...missingFrom(from, to)].map((address) => startTask(work, stage, address)),
    ...(sameEnsemble(from, to)
      ? []
      : [stage.method === 'restart' ? listTask(work, stage) : reconfigureTask(work, stage)]),
    ...outgoing.map((address) => stopTask(work, stage, address)),
  ];
}

function startTask(
  { platform, plan, limitMs }: ObserverWork,
  { number, method, ensemble, observers: { from, to, rebuilt = [] } }: ObserverStage,
  address: Address,
): Task {
  const isRebuilt = rebuilt.includes(address);
  const isUnlisted = method === 'reconfigure' && !isRebuilt;
  const id = idOf(to, address) ?? 0;
  // Its disk holds an older state of the same history. An observer has no vote, so its data can't win an election.
  const isKnown = [plan.from, plan.observers?.from ?? []].some(
    (servers) => idOf(servers, address) !== undefined,
  );
  // Until the old observers stop, the list has both.
  const observers = [...from.filter((one) => idOf(to, one.address) === undefined), ...to].sort(
    (a, b) => a.id - b.id,
  );
  return {
    id: `${number}.observers.start.${address}`,
    kind: 'observers',
    sentence: isRebuilt
      ? `start the observer ${address} with an empty disk, and wait until it serves`
      : `start ${address} as an observer with the id ${id}, and wait until it serves`,
    look: async ({ run, signal }) => {
      const reading = await readObserver(platform, address, ensemble, signal);
      const isDone =
        reading.kind === 'seen' &&
        (reading.serves || (isUnlisted && reading.follows)) &&
        reading.hasList &&
        reading.id === id &&
        (!isRebuilt || reading.stamp === stampOf(run, number));
      return { kind: isDone ? 'done' : 'to-do', evidence: [reading.evidence] };
    },
    perform: async (context) => {
      const { id: name, run, outputs, signal } = context;
      const stamp = stampOf(run, number);
      const common = { address, ensemble, observers, stamp };
      const leftovers = isRebuilt ? 'wipe' : isKnown ? 'keep' : 'refuse';
      const seen = isRebuilt ? await readObserver(platform, address, ensemble, signal) : null;
      // A wipe refuses to stop a server that it did not start.
      if (seen?.kind === 'seen' && seen.stamp !== stamp) {
        const stopped = await platform.perform({ kind: 'stop', address }, { id: name, outputs, signal });
        if (stopped.kind !== 'done') return stopped;
      }
      const joins = method === 'reconfigure' || leftovers === 'keep';
      const outcome = await platform.perform(
        joins ? { kind: 'join', leftovers, ...common } : { kind: 'install', leftovers, ...common },
        { id: name, outputs, signal },
      );
      if (outcome.kind !== 'done') return outcome;
      return waitUntilServes(platform, { address, ensemble, limitMs, isUnlisted }, context, outcome.evidence);
    },
  };
}

function stopTask(work: ObserverWork, { number }: ObserverStage, address: Address): Task {
  const { platform } = work;
  const look = async ({ signal }: TaskContext): Promise<TaskReading> => {
    const host = await platform.observeHost(address, signal);
    if (host.kind === 'unknown')
      return {
        kind: isAbsent(work, address) ? 'done' : 'to-do',
        evidence: [`${address} does not answer: ${host.reason}. Do not start its server again`],
      };
    const isStopped = isFenced(host);
    const state = host.running
      ? 'runs'
      : `stopped, ${host.enabled === true ? 'starts' : 'does not start'} after a reboot`;
    return { kind: isStopped ? 'done' : 'to-do', evidence: [`${address}: ${state}`] };
  };
  return {
    id: `${number}.observers.stop.${address}`,
    kind: 'observers',
    sentence: `stop the observer ${address}, and keep it from starting after a reboot`,
    look,
    perform: async ({ id, outputs, signal }): Promise<Outcome> => {
      const context = { id, outputs, signal };
      const stopped = await platform.perform({ kind: 'stop', address, isLeaving: true }, context);
      if (stopped.kind !== 'done') return stopped;
      return platform.perform({ kind: 'fence', address }, context);
    },
  };
}
