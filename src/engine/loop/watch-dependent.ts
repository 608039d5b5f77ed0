// Watches the dependent service for as long as this process works on a run, as the write probe watches ZooKeeper.

import { type Address, addressesIn, idOf, quorumOf } from '../../model/ensemble.js';
import { goneIn } from '../../planner/stage-state.js';
import type { DependentState } from '../contract/dependent.js';
import type { PlatformDependent } from '../contract/platform.js';
import type { RunEvent } from '../journal/events.js';
import { currentStage, type RunState, stepsTakenIn } from '../journal/run-state.js';
import { type DependentTally, readingOf, timesSince, withAnswers } from '../observe/dependent-tally.js';
import type { Run, RunEnd } from '../run/run.js';

const askEveryMs = 1000;

/**
 * Does `work` with a run that can tell the leader of the dependent service. Its journal adds the observed times to each
 * record that ends a step, a task or the work of this process.
 */
export async function watchingDependent(run: Run, work: (run: Run) => Promise<RunEnd>): Promise<RunEnd> {
  const ask = run.platform.dependent?.observe;
  if (ask === undefined) return work(run);
  const ended = new AbortController();
  const watch = dependentWatch(run, ask, ended.signal);
  await watch.askAll();
  const polling = (async (): Promise<void> => {
    while (!ended.signal.aborted) {
      await run.sleep(askEveryMs, ended.signal);
      // A member that does not answer must not delay the questions to the others.
      void watch.askAll();
    }
  })();
  let journalled: DependentTally | null = null;
  const withTimes = (event: RunEvent): RunEvent => {
    const tally = watch.tally();
    if (tally === null || !endsSomething(event)) return event;
    const mesos = timesSince(tally, journalled);
    journalled = tally;
    return { ...event, mesos };
  };
  try {
    return await work({
      ...run,
      log: { ...run.log, append: (event) => run.log.append(withTimes(event)) },
      dependentLeader: async () => {
        await watch.askAll();
        return watch.tally()?.last.leader ?? null;
      },
    });
  } finally {
    ended.abort();
    await polling;
    await watch.askAll();
  }
}

const endings = ['step-done', 'task-done', 'run-paused', 'run-stopped', 'run-finished'] as const;

function endsSomething(event: RunEvent): event is Extract<RunEvent, { kind: (typeof endings)[number] }> {
  return endings.some((kind) => kind === event.kind);
}

interface DependentWatch {
  /** Asks each member that has no open question, and waits for all answers. After the end it only waits. */
  readonly askAll: () => Promise<void>;
  /** Null until each member has answered once. */
  readonly tally: () => DependentTally | null;
}

function dependentWatch(run: Run, ask: PlatformDependent['observe'], ended: AbortSignal): DependentWatch {
  const open = new Map<Address, Promise<void>>();
  const states = new Map<Address, DependentState>();
  let tally: DependentTally | null = null;
  const count = (): void => {
    const quorums = quorumsIn(run.log.state());
    if (tally === null && [...quorums.keys()].some((address) => !states.has(address))) return;
    // The service does not run yet on a member that a new stage adds.
    const answers = [...quorums].map(
      ([address, quorum]) => [address, { state: states.get(address) ?? 'stopped', quorum }] as const,
    );
    tally = withAnswers(tally, new Map(answers), run.elapsedMs());
    run.onDependent?.(readingOf(tally));
  };
  const askOne = async (address: Address, members: readonly Address[]): Promise<void> => {
    states.set(address, await ask(address, members, ended));
    open.delete(address);
    if (!ended.aborted) count();
  };
  return {
    tally: () => tally,
    askAll: async () => {
      const members = ended.aborted ? [] : [...quorumsIn(run.log.state()).keys()];
      for (const address of members) if (!open.has(address)) open.set(address, askOne(address, members));
      await Promise.all(open.values());
    },
  };
}

/** The members of the present stage that can run the service, each with the quorum of its server list. */
function quorumsIn(state: RunState): ReadonlyMap<Address, number> {
  const stage = currentStage(state) ?? state.plan.stages.at(-1);
  if (stage === undefined) return new Map();
  const { from, ensemble, fresh } = stage;
  const steps = stepsTakenIn(state, stage).map(({ step }) => step);
  const hasHad = (host: Address, kind: 'update' | 'fence'): boolean =>
    steps.some((step) => step.host === host && step.kind === kind);
  const gone = goneIn(state.plan, stage).filter((address) => !fresh.includes(address));
  // The operator can switch off the machine of a fenced member.
  const members = addressesIn(from, ensemble).filter(
    (address) =>
      !gone.includes(address) && !(hasHad(address, 'fence') && idOf(ensemble, address) === undefined),
  );
  const listOf = (address: Address) =>
    idOf(from, address) === undefined || hasHad(address, 'update') ? ensemble : from;
  return new Map(members.map((address) => [address, quorumOf(listOf(address).length)]));
}
