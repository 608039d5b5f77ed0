// Tasks that change the observers in the server lists.

import { missingFrom } from '../../../../model/change.js';
import { type Address, addressesIn, idOf, sameEnsemble } from '../../../../model/ensemble.js';
import type { KnownObserver, ListedObserver } from '../../../../engine/contract/observer.js';
import type { Platform } from '../../../../engine/contract/platform.js';
import type { Task, TaskContext, TaskReading } from '../../../../engine/contract/task.js';
import type { ObserverChange, Plan, Stage } from '../../../../planner/plan.js';
import { notRebuiltYet } from '../../../../planner/stage-state.js';
import { observerListWords, observerWords } from '../../../../planner/wording.js';
import { readObserver } from './read-observer.js';

/** A stage that changes observers. */
export interface ObserverStage extends Pick<Stage, 'number' | 'from' | 'ensemble'> {
  readonly change: ObserverChange;
  readonly isReconfigured: boolean;
}

export interface ObserverWork {
  readonly platform: Platform;
  readonly plan: Pick<Plan, 'from' | 'gone' | 'observers' | 'stages'>;
  /** The observers at the start of the run. One that did not serve then never stops the run. */
  readonly known: readonly KnownObserver[];
  /** Limit for the start of an observer until it serves, in ms. */
  readonly limitMs: number;
}

/**
 * Writes the new observers into the files of all servers. None restarts: observers have no vote, so it is
 * enough that each server reads the new lines at its next start.
 */
export function listTask(work: ObserverWork, stage: ObserverStage): Task {
  const { platform } = work;
  const { number, ensemble } = stage;
  const { to } = stage.change;
  const servers = addressesIn(ensemble, to).filter((address) => !isGivenUp(work, address));
  return {
    id: `${number}.observers.list`,
    kind: 'observers',
    sentence: 'write the new list of observers into the files of all members, without a restart',
    check: async ({ signal }) => {
      const lists = await Promise.all(servers.map((address) => readList(work, address, to, signal)));
      const evidence = lists.map((list) => list.evidence);
      return { kind: lists.every((list) => list.isRight) ? 'done' : 'to-do', evidence };
    },
    perform: async ({ id, outputs, signal }) => {
      const evidence: string[] = [];
      for (const address of servers) {
        if ((await readList(work, address, to, signal)).isRight) continue;
        const action = { kind: 'write-list', address, ensemble, observers: to } as const;
        const outcome = await platform.perform(action, { id, outputs, signal });
        if (outcome.kind !== 'done') return outcome;
        evidence.push(...outcome.evidence.map((line) => `${address}: ${line}`));
      }
      return { kind: 'done', evidence };
    },
  };
}

/** Lets the running ensemble change its observers. Each server then writes the new list itself. */
export function reconfigureTask(work: ObserverWork, stage: ObserverStage): Task {
  const { platform, limitMs } = work;
  const { number, ensemble } = stage;
  const { from, to } = stage.change;
  const through = ensemble
    .map((member) => member.address)
    .filter((address) => idOf(stage.from, address) !== undefined && !isGivenUp(work, address));
  const check = async ({ signal }: TaskContext): Promise<TaskReading> => {
    const lists = await Promise.all(through.map((address) => readList(work, address, to, signal)));
    const added = await Promise.all(
      missingFrom(from, to)
        .filter((address) => !isGivenUp(work, address))
        .map((address) => readObserver(platform, address, ensemble, signal)),
    );
    const isDone =
      lists.every((list) => list.isRight) &&
      added.every((reading) => reading.kind === 'observed' && reading.serves);
    return {
      kind: isDone ? 'done' : 'to-do',
      evidence: [...lists, ...added].map(({ evidence }) => evidence),
    };
  };
  return {
    id: `${number}.observers.reconfigure`,
    kind: 'observers',
    sentence: `let the ensemble change its list: ${observerWords(stage.change).join(' and ')}`,
    check,
    perform: async (context) => {
      const { id, outputs, signal, elapsedMs, sleep } = context;
      const evidence: string[] = [];
      let present = (await listInForce(work, through, signal)) ?? from;
      for (const { address, next } of singleChanges(present, to)) {
        const action = { kind: 'change-observers', address, from: present, ensemble: next, through } as const;
        const outcome = await platform.perform(action, { id, outputs, signal });
        if (outcome.kind !== 'done') return outcome;
        evidence.push(...outcome.evidence);
        present = next;
      }
      const until = elapsedMs() + limitMs;
      while (!signal.aborted && elapsedMs() < until && (await check(context)).kind !== 'done')
        await sleep(pollMs, signal);
      return { kind: 'done', evidence };
    },
  };
}

const pollMs = 500;

/** The observers in the file of the first member that answers; null: none does. */
async function listInForce(
  { platform }: ObserverWork,
  members: readonly Address[],
  signal: AbortSignal,
): Promise<readonly ListedObserver[] | null> {
  for (const address of members) {
    const host = await platform.observeHost(address, signal);
    if (host.kind === 'observed' && host.running) return host.observers ?? [];
  }
  return null;
}

/** The steps from one list of observers to another, one server at a time. New observers come first. */
function singleChanges(
  from: readonly ListedObserver[],
  to: readonly ListedObserver[],
): readonly { readonly address: Address; readonly next: readonly ListedObserver[] }[] {
  let present = from;
  return [...missingFrom(from, to), ...missingFrom(to, from)].map((address) => {
    const others = present.filter((observer) => observer.address !== address);
    const added = to.filter((observer) => observer.address === address);
    present = [...others, ...added].sort((a, b) => a.id - b.id);
    return { address, next: present };
  });
}

async function readList(
  work: ObserverWork,
  address: Address,
  wanted: readonly ListedObserver[],
  signal: AbortSignal,
): Promise<{ readonly isRight: boolean; readonly evidence: string }> {
  const host = await work.platform.observeHost(address, signal);
  if (host.kind === 'unknown')
    return {
      isRight: isAbsent(work, address),
      evidence: `${address} does not answer: ${host.reason}. Write the new server list there before you start it`,
    };
  const { observers = [] } = host;
  return {
    isRight: sameEnsemble(observers, wanted),
    evidence: `${address} lists ${observerListWords(observers)}`,
  };
}

/** Whether this observer did not serve when the run began, or was given up since. */
export function isAbsent(work: ObserverWork, address: Address): boolean {
  return (
    isGivenUp(work, address) ||
    work.known.some((observer) => observer.address === address && !observer.served)
  );
}

/** Whether the run goes on without this server. */
export function isGivenUp({ plan }: ObserverWork, address: Address): boolean {
  return notRebuiltYet(plan.gone, plan.stages).includes(address);
}
