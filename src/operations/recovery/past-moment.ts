// Parses the values of `--before`, `--before-delete`, `--since` and `--until`.

import { type PastMoment, zxidSchema } from '../../planner/recovery/recovery.js';
import { pastMomentWords } from '../../planner/recovery/recovery-wording.js';
import type { LoggedMoment, TimelineSpan } from '../../servers/storage/timeline/read-timeline.js';
import { badInput } from '../problem.js';
import { dayMs } from './time-zones.js';
import { typedTimeOf } from './typed-time.js';

/** `now`: when the command began, in ms since 1970. Undefined: neither is given. Throws bad input. */
export function pastMomentOf(
  before: string | undefined,
  beforeDelete: string | undefined,
  now: number,
): PastMoment | undefined {
  if (before !== undefined && beforeDelete !== undefined)
    throw badInput('--before can’t be combined with --before-delete.', '  Name one moment.');
  if (beforeDelete !== undefined) return deletionOf(beforeDelete);
  return timeOrZxid(before, now, '--before');
}

function timeOrZxid(typed: string | undefined, now: number, option: string): LoggedMoment | undefined {
  if (typed === undefined) return undefined;
  const zxid = typedZxid(typed);
  return zxid === undefined ? typedTimeOf(typed.trim(), now, option) : { kind: 'zxid', zxid };
}

/** Throws bad input. */
export function timeSpanOf(from: string | undefined, to: string | undefined, now: number): TimelineSpan {
  const [since, until] = [timeOrZxid(from, now, '--since'), timeOrZxid(to, now, '--until')];
  if (since === undefined || until?.kind !== since.kind || placeOf(since) < placeOf(until))
    return { since, until };
  // At 14:07, the 14:10 of `--since 14:00 --until 14:10` is that of today, and not the last one.
  const isClockTime = since.kind === 'time' && /^\s*\d\d?:/.test(to ?? '');
  const next = isClockTime ? timeOrZxid(to, since.at + dayMs / 2, '--until') : undefined;
  if (next !== undefined && placeOf(since) < placeOf(next)) return { since, until: next };
  throw badInput(
    '--since must be earlier than --until.',
    `  --since means ${pastMomentWords(since, now)}.`,
    `  --until means ${pastMomentWords(until, now)}.`,
  );
}

const placeOf = (moment: LoggedMoment): bigint | number =>
  moment.kind === 'time' ? moment.at : BigInt(moment.zxid);

/** Undefined: the text is no zxid. */
export function typedZxid(typed: string): string | undefined {
  return zxidSchema.safeParse(typed.trim().toLowerCase()).data;
}

function deletionOf(typed: string): PastMoment {
  const names = typed.split('/').filter((name) => name !== '');
  if (!typed.startsWith('/') || names.length === 0)
    throw badInput(
      `--before-delete: '${typed}' is no path of a znode that can be deleted.`,
      '  Write it from the root, such as /kafka/brokers.',
    );
  return { kind: 'deletion', path: `/${names.join('/')}` };
}
