// The first act after a loss: each member that can have the writes gets a copy of its files. A member that joins a leader
// drops the transactions that this leader lacks, so that can't wait for a person.

import { type Address, addressesIn } from '../../model/ensemble.js';
import { keepFilesAdvice } from '../../model/data-advice.js';
import { capital, formatList } from '../../model/wording.js';
import { notRebuiltYet } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { currentStage, type RunState } from '../journal/run-state.js';
import type { Run, RunEnd } from '../run/run.js';

/** The same end. After a loss, its first instructions say which files are kept, and which ones a person must copy. */
export async function withKeptFiles(run: Run, end: RunEnd): Promise<RunEnd> {
  if (end.kind !== 'stopped') return end;
  const { failure } = end;
  const hosts = mayHaveWrites(run.log.state(), failure);
  const notKept = await keepFilesOf(run, hosts);
  const kept = hosts.filter((host) => run.log.state().keptAfterLoss?.includes(host));
  const hint = `keep the copies that the run has made of the files of ${formatList(kept)}: they can have the only copy of an acknowledged write. The report says where they are`;
  const first = [
    ...[...notKept].map(([host, reason]) => `${keepFilesAdvice(host)}. ${capital(notKeptWords(reason))}`),
    ...(kept.length === 0 ? [] : [hint]),
  ];
  return first.length === 0 ? end : { ...end, failure: { ...failure, next: [...first, ...failure.next] } };
}

/** A member that lacks a write in its tree can still have it in a log. */
function mayHaveWrites(state: RunState, { code, withOwnWrites = [] }: Failure): readonly Address[] {
  if (code !== 'lost-writes') return withOwnWrites;
  const { plan } = state;
  const stage = currentStage(state) ?? plan.stages.at(-1);
  const gone = notRebuiltYet(plan.gone, plan.stages);
  return addressesIn(stage?.from ?? [], stage?.ensemble ?? plan.to).filter((host) => !gone.includes(host));
}

export function notKeptWords(reason: string): string {
  return `the run could not keep its files: ${reason}`;
}

/** Copies the files of each host once in a run. Returns the reason of each copy that has failed. */
export async function keepFilesOf(
  { platform, log, signal }: Run,
  hosts: readonly Address[],
): Promise<ReadonlyMap<Address, string>> {
  const { keptAfterLoss = [] } = log.state();
  const answers = await Promise.all(
    [...new Set(hosts)]
      .filter((host) => !keptAfterLoss.includes(host))
      .map(async (host) => ({ host, ...(await platform.keepFiles(host, signal)) })),
  );
  const notKept = new Map<Address, string>();
  for (const answer of answers) {
    if (answer.kind === 'kept')
      await log.append({
        kind: 'disk-kept',
        schema: 'succession.journal/9',
        kept: answer.kept,
        afterLoss: true,
      });
    if (answer.kind === 'not-kept') notKept.set(answer.host, answer.reason);
  }
  return notKept;
}
