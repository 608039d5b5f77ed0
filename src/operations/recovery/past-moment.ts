// Parses the values of `--before` and `--before-delete`.

import { type PastMoment, zxidSchema } from '../../planner/recovery/recovery.js';
import { badInput } from '../problem.js';

/** Undefined: neither is given. Throws bad input. */
export function pastMomentOf(
  before: string | undefined,
  beforeDelete: string | undefined,
): PastMoment | undefined {
  if (before !== undefined && beforeDelete !== undefined)
    throw badInput('--before can’t be combined with --before-delete.', '  Name one moment.');
  if (beforeDelete !== undefined) return deletionOf(beforeDelete);
  if (before === undefined) return undefined;
  const zxid = zxidSchema.safeParse(before.trim().toLowerCase());
  return zxid.success ? { kind: 'zxid', zxid: zxid.data } : timeOf(before.trim());
}

/** Gives a time without a day, such as `14:05`, the last day on which the clock of this machine has shown it. */
export function withLastDay(typed: string, now: number): string {
  const [, hours, minutes, seconds = '0'] = /^(\d\d?):(\d\d)(?::(\d\d))?$/.exec(typed.trim()) ?? [];
  if (hours === undefined) return typed;
  const onClock = now - offsetMsAt(now);
  const sinceMidnightMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000;
  const day = new Date(onClock - (sinceMidnightMs > onClock % dayMs ? dayMs : 0));
  return `${day.toISOString().slice(0, 10)} ${typed.trim()}`;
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

/** As ISO 8601, as ZooKeeper's log and as our own output write it. */
const timePattern =
  /^(2\d{3}-\d\d-\d\d)[T ](\d\d?:\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)? ?(Z|UTC|GMT|([+-]\d\d)(?::?(\d\d))?)?$/i;
const dayMs = 24 * 3_600_000;

function timeOf(typed: string): PastMoment {
  const [, day, minute = '', second = '00', fraction = '', zone, hours, minutes = '00'] =
    timePattern.exec(typed) ?? [];
  const onClock = `${day}T${minute.padStart(5, '0')}:${second}.${fraction.padEnd(3, '0').slice(0, 3)}`;
  const at = Date.parse(`${onClock}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`);
  // A date such as February 30 is parsed as one in March.
  if (Number.isNaN(at) || new Date(`${onClock}Z`).toJSON() !== `${onClock}Z`)
    throw badInput(
      `--before: '${typed}' is no time with a day, and no zxid.`,
      "  Write a day and a time, such as '2026-12-27 14:05', '2026-12-27 14:05:30 UTC' or 2026-12-27T14:05+01:00. Or write a zxid, such as 0x100000261.",
    );
  if (zone !== undefined) return { kind: 'time', at, assumedZone: null };
  const offsets = new Set([at - dayMs, at + dayMs].map(offsetMsAt));
  const [local, twice] = [...offsets]
    .map((offset) => at + offset)
    .filter((time) => time - offsetMsAt(time) === at);
  const name = Intl.DateTimeFormat().resolvedOptions().timeZone;
  if (local === undefined || twice !== undefined)
    throw badInput(
      `--before: the clocks of ${name} show '${typed}' ${local === undefined ? 'never' : 'twice'}, because of daylight saving time.`,
      '  Add UTC, or an offset such as +01:00.',
    );
  const offset = `UTC${local > at ? '-' : '+'}${new Date(Math.abs(local - at)).toISOString().slice(11, 16)}`;
  return { kind: 'time', at: local, assumedZone: name && name !== 'UTC' ? `${name}, ${offset}` : offset };
}

/** UTC minus the time of this machine. */
function offsetMsAt(time: number): number {
  return new Date(time).getTimezoneOffset() * 60_000;
}
