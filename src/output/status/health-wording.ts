// Words for the state of an ensemble, the same in every view.

import type { DependentReading } from '../../engine/contract/dependent.js';
import { countWords, formatList } from '../../model/wording.js';
import type { WriteFigures } from '../report/report.js';
import { duration } from '../../model/duration.js';
import type { EnsembleConflict } from '../../engine/observe/ensemble-conflicts.js';
import type { EnsembleHealth, Writes } from '../../engine/observe/ensemble-health.js';
import type { WriteProbeReading } from '../../model/write-probe.js';

export interface HealthWords {
  readonly tone: 'good' | 'warn' | 'bad';
  readonly text: string;
}

/** `2 of 3 members serve, the quorum is 2`. */
export function servingWords({ votes, list, quorum, serving, failureTolerance }: EnsembleHealth): string {
  const members = `${votes} of ${countWords(list.length, 'member')} ${votes === 1 ? 'serves' : 'serve'}`;
  const others = serving.length - votes;
  const more = others > 0 ? `, and ${countWords(others, 'server')} without a vote` : '';
  // A majority alone would tolerate more. But members with different server lists can't always elect each other.
  const isReduced = failureTolerance !== null && failureTolerance >= 0 && failureTolerance < votes - quorum;
  return `${members}${more}, the quorum is ${quorum}${isReduced ? `, but not every ${quorum} can elect a leader` : ''}`;
}

/** `3120 writes acknowledged, 1.2 s without writes in all, longest gap 0.9 s`. */
export function writesWords(writes: WriteFigures): string {
  const { acknowledged, unavailableMs, longestGapMs } = writes;
  const unmeasured = unmeasuredWords(writes)
    .map((words) => `; ${words}`)
    .join('');
  const gaps =
    unavailableMs === 0
      ? `at most ${duration(longestGapMs)} between two`
      : `${duration(unavailableMs)} without writes in all, longest gap ${duration(longestGapMs)}`;
  return `${countWords(acknowledged, 'write')} acknowledged, ${gaps}${unmeasured}`;
}

/** `Mesos: 10.0.0.2 leads; 1.8 s without a leader so far`. */
export function mesosNowWords({ state, leader, forMs, leaderlessMs }: DependentReading): string {
  const lasting = forMs === 0 ? '' : ` for ${duration(forMs)}`;
  const now = {
    led: `${leader} leads`,
    leaderless: `no leader${lasting}`,
    unknown: `no leader is seen${lasting}, and a master does not answer`,
  }[state];
  return `Mesos: ${now}${leaderlessMs === 0 ? '' : `; ${duration(leaderlessMs)} without a leader so far`}`;
}

/** One phrase for each reason why the write probe has not measured a part of the run. */
export function unmeasuredWords({ absentMs, cutOffMs }: WriteFigures): readonly string[] {
  return [
    ...(absentMs === undefined
      ? []
      : [`not measured for ${duration(absentMs)}, while no process worked on the run`]),
    ...(cutOffMs === undefined
      ? []
      : [
          `not measured for ${duration(cutOffMs)}, while the SSH connections to the members were interrupted`,
        ]),
  ];
}

/** `1 failure`, `no failure`. */
export function failureWords(failures: number): string {
  return failures === 0 ? 'no failure' : countWords(failures, 'failure');
}

/** `tolerates 1 failure`. */
export function tolerates(failures: number): string {
  return `tolerates ${failureWords(failures)}`;
}

/**
 * Whether clients can write, and how many further failures the ensemble tolerates. `unreachable` are members
 * that run, but that are not known to serve. They do not count, and neither do the `unread` ones.
 */
export function failureToleranceWords(
  writes: Writes,
  failureTolerance: number | null,
  unreachable: readonly string[] = [],
  unread: readonly string[] = [],
): HealthWords {
  if (writes === 'no') return { tone: 'bad', text: 'No quorum: clients cannot write.' };
  if (writes === 'unknown') return { tone: 'warn', text: 'It is unknown whether clients can write.' };
  if (unreachable.length + unread.length > 0) {
    const least = Math.max(0, failureTolerance ?? 0);
    const verdict =
      least === 0 ? 'perhaps tolerates no failure' : `tolerates at least ${failureWords(least)}`;
    const verb = unreachable.length === 1 ? 'serves' : 'serve';
    const doubt =
      unreachable.length > 0
        ? `${formatList(unreachable)} ${verb}`
        : `${formatList(unread)} could start again`;
    return { tone: 'warn', text: `The ensemble ${verdict}: it is unknown whether ${doubt}.` };
  }
  if (failureTolerance === null || failureTolerance <= 0)
    return { tone: 'warn', text: 'The ensemble tolerates no failure: the next one can stop all writes.' };
  return { tone: 'good', text: `The ensemble tolerates ${countWords(failureTolerance, 'failure')}.` };
}

/** A contradiction between servers, in a sentence. */
export function conflictWords({ kind, about, found }: EnsembleConflict): string {
  const them = formatList(about);
  const isOne = about.length === 1;
  switch (kind) {
    case 'two-leaders':
      return `${them} lead at once: acknowledged writes can be lost. Restart no server before one of them has stopped.`;
    case 'same-id':
      return `${them} run with the same server id, ${found ?? ''}: acknowledged writes can be lost. Stop the one that the cluster file does not list under this id.`;
    case 'other-leader':
      return `${them} ${isOne ? 'follows' : 'follow'} another leader.`;
    case 'uncounted-followers':
      return `${them} ${isOne ? 'reports that it follows' : 'report that they follow'}, but the leader counts ${countWords(Number(found), 'follower')}.`;
    case 'unlisted-leader':
      return `The leader ${them} is not a member in the cluster file.`;
    case 'server-list':
      return `${them} ${isOne ? 'has' : 'have'} another server list than the cluster file: ${found ?? ''}.`;
    case 'epoch':
      return `${them} is in epoch ${found ?? ''}, and the leader is in another one.`;
  }
}

/** An election causes shorter gaps. In ms. */
const QUIET_MS = 2000;

/** Time since the last acknowledged write in ms; null while clients can write, and before the first write. */
export function writeSilenceMs({ sinceLastWriteMs }: WriteProbeReading): number | null {
  return sinceLastWriteMs === null || sinceLastWriteMs < QUIET_MS ? null : sinceLastWriteMs;
}
