import type { Stage } from '../../../planner/plan.js';
import type { Task, TaskContext, TaskReading } from '../../../engine/contract/task.js';
import type { KnownObserver } from '../../../engine/contract/observer.js';
import type { Outcome, Platform } from '../../../engine/contract/platform.js';
import { type ObserverReading, readObserver, waitUntilServes } from './read-observer.js';

/** The part of a stage that observers need. */
export type ListChange = Pick<Stage, 'number' | 'method' | 'from' | 'ensemble'>;

/** One observer after one stage. */
export interface ObserverUpdate {
  readonly stage: ListChange;
  readonly observer: KnownObserver;
  /** Its place among the observers, from 1, and their number. */
  readonly part: number;
  readonly parts: number;
  /** Limit for the restart until it serves, in ms. */
  readonly limitMs: number;
}

/**
 * Gives one observer the new server list after a stage, and waits until it serves. A stage by restarts: writes the list and
 * restarts the observer. A stage by reconfiguration: the leader tells observers the new list, so the task only waits. An observer
 * that did not serve when the run began is not waited for. If it is down, it gets the list and stays down.
 */
export function updateObserverTask(platform: Platform, update: ObserverUpdate): Task {
  const { stage, observer, part, parts } = update;
  const { address } = observer;
  // The next look reports a failure of `perform`, because the operator can ignore it there.
  let trouble: string | null = null;
  const what =
    stage.method === 'restart'
      ? `give ${parts === 1 ? `the observer ${address}` : `${parts} observers`} the new server list`
      : `wait until ${parts === 1 ? `the observer ${address} has` : `${parts} observers have`} the new server list`;
  return {
    id: `${stage.number}.observers.${address}`,
    kind: 'observers',
    sentence: what,
    ...(parts === 1 ? {} : { part: { number: part, count: parts } }),
    look: async ({ signal }) => {
      const reading = await readObserver(platform, address, stage.ensemble, signal);
      return judge(reading, update, trouble);
    },
    perform: async (context) => {
      const outcome = await perform(platform, update, context);
      trouble = outcome.kind === 'failed' ? outcome.reason : null;
      return outcome.kind === 'failed' ? { ...outcome, kind: 'unknown' } : outcome;
    },
  };
}

function judge(
  reading: ObserverReading,
  { stage, observer }: ObserverUpdate,
  trouble: string | null,
): TaskReading {
  const { address, served } = observer;
  const evidence = [reading.evidence];
  const hasList = reading.kind === 'seen' && reading.hasList;
  if (hasList && (reading.serves || !served)) return { kind: 'done', evidence };
  // It did not serve when the run began, so it never stops the run.
  if (!served && (reading.kind === 'unknown' || trouble !== null || stage.method === 'reconfigure'))
    return {
      kind: 'done',
      evidence: [...evidence, `write the new server list on ${address} before you start it`],
    };
  if (trouble === null) return { kind: 'to-do', evidence };
  return {
    kind: 'refused',
    failure: {
      code: 'observers',
      responsible: 'cluster',
      message: `the observer ${address} does not serve with the new server list: ${trouble}`,
      seen: evidence,
      expected: 'every observer that served when the run began serves again',
      next: [`read the log of ZooKeeper on ${address} and correct what it reports`],
    },
  };
}

async function perform(
  platform: Platform,
  { stage, observer, limitMs }: ObserverUpdate,
  context: TaskContext,
): Promise<Outcome> {
  const { address, served } = observer;
  const { id, outputs, signal } = context;
  let evidence: readonly string[] = [];
  const first = await readObserver(platform, address, stage.ensemble, signal);
  const runs = first.kind === 'seen' && first.runs;
  if (stage.method === 'restart' && !(runs && first.hasList)) {
    const noRestart = served || runs ? {} : ({ noRestart: true } as const);
    const action = { kind: 'update', address, ensemble: stage.ensemble, ...noRestart } as const;
    const outcome = await platform.perform(action, { id, outputs, signal });
    if (outcome.kind !== 'done' || !served) return outcome;
    ({ evidence } = outcome);
  }
  return waitUntilServes(platform, { address, ensemble: stage.ensemble, limitMs }, context, evidence);
}
