// The wait for members that a check could not read.

import { formatList } from '../../model/wording.js';
import type { Condition } from '../contract/expectation.js';
import type { MemberFinding } from '../contract/member-checks.js';
import type { Run } from '../run/run.js';
import type { Memory } from './memory.js';

const readAgainAfterMs = 2000;

/** False: the time of a gate has passed since a member was first found unread. */
export async function awaitNextReading(run: Run, sinceMs: number): Promise<boolean> {
  if (run.elapsedMs() - sinceMs >= run.settings.gateLimitMs) return false;
  await run.sleep(readAgainAfterMs, run.signal);
  return true;
}

/** Waits before the next round, whose gate names these members. False: the run has waited long enough for them. */
export function awaitUnread(run: Run, memory: Memory, unread: readonly MemberFinding[]): Promise<boolean> {
  const sinceMs = memory.unread?.sinceMs ?? run.elapsedMs();
  memory.unread = { members: unread.flatMap(({ host }) => host ?? []), sinceMs };
  return awaitNextReading(run, sinceMs);
}

/** The same run, whose gates do not report that all checks pass while the next step waits for an unread member. */
export function showingUnread(run: Run, { unread }: Memory): Run {
  if (unread === null) return run;
  const { members: about, sinceMs } = unread;
  const waiting: Condition = {
    code: 'members-read',
    label: 'members were read',
    state: 'wait',
    seen: `no answer of ${formatList(about)}`,
    failureCode: null,
    about,
  };
  return {
    ...run,
    onProgress: (progress) =>
      run.onProgress({
        ...progress,
        conditions: [...progress.conditions, waiting],
        waitedMs: run.elapsedMs() - sinceMs,
      }),
  };
}
