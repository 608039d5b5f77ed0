// A time as operators type it, or copy it from a log. What can mean two moments is refused.

import { parseDuration } from '../../model/typed-duration.js';
import { formatList } from '../../model/wording.js';
import type { PastMoment } from '../../planner/recovery/recovery.js';
import { badInput } from '../problem.js';
import {
  dayMs,
  machineZone,
  momentsShowing,
  type TimeZone,
  utcOffsetWords,
  zoneNamed,
} from './time-zones.js';

type Time = Extract<PastMoment, { readonly kind: 'time' }>;

/** No transaction has a time outside these years, so such a value is a mistake. */
const [earliest, latest] = [Date.UTC(2000, 0), Date.UTC(3000, 0)];

class TimeError extends Error {
  readonly remedy: string;

  constructor(message: string, remedy: string) {
    super(message);
    this.remedy = remedy;
  }
}

/** `now`: in ms since 1970, for `5m` and for a time without a day. Throws bad input. */
export function typedTimeOf(typed: string, now: number, option = '--before'): Time {
  try {
    return timeIn(typed, now);
  } catch (error) {
    throw error instanceof TimeError ? badInput(`${option}: ${error.message}`, error.remedy) : error;
  }
}

function timeIn(typed: string, now: number): Time {
  // Kafka's log has its time stamps in brackets.
  const text = typed.replace(/^\[(.*)]$/, '$1').replaceAll(/\s+/g, ' ');
  if (/^\d+$/.test(text)) throw bareNumber(text);
  const at = unixTimeIn(text) ?? relativeTimeIn(text, now);
  const time: Time = at === null ? clockTimeIn(text, now) : { kind: 'time', at, assumedZone: null };
  if (time.at < earliest || time.at >= latest) throw noTime(typed);
  return time;
}

function noTime(typed: string): TimeError {
  return new TimeError(
    `'${typed}' is no time, and no zxid.`,
    "  Write a time, such as 5m, 14:05, '14:05:30 UTC' or '2026-12-27 14:05 Europe/Berlin'. Or write a zxid, such as 0x100000261.",
  );
}

/** Each Unix time is a possible zxid too: in seconds of a standalone server, and in ms of an epoch of about 400. */
function bareNumber(digits: string): TimeError {
  if (digits.length < 10 || digits.length > 19) return noTime(digits);
  const asZxid = `For a zxid in decimal, write 0x${BigInt(digits).toString(16)}.`;
  return unixTimeIn(`@${digits}`) === null
    ? new TimeError(`'${digits}' is no time, and a zxid begins with 0x.`, `  ${asZxid}`)
    : new TimeError(
        `'${digits}' can be a Unix time or a zxid.`,
        `  For a Unix time, write @${digits}. ${asZxid}`,
      );
}

/** `@1798380300`, as `date -d` takes it, or in ms. A number with a fraction is no zxid, and needs no `@`. */
function unixTimeIn(text: string): number | null {
  const [, seconds, fraction = '', ms] = /^@?(\d{10})(?:\.(\d{1,9})|(\d{3}))?$/.exec(text) ?? [];
  return seconds === undefined ? null : Number(seconds) * 1000 + fractionMs(ms ?? fraction);
}

function fractionMs(digits: string): number {
  return Number(digits.padEnd(3, '0').slice(0, 3));
}

function relativeTimeIn(text: string, now: number): number | null {
  const agoMs = parseDuration(text.replace(/ ago$/i, '').replace(/^an? /i, '1 '));
  return agoMs === null ? null : now - agoMs;
}

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];

const clock = String.raw`(?<hour>\d\d?):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d)(?:[.,](?<fraction>\d{1,9}))?)?(?: ?(?<half>[ap]m)\b)?(?: ?(?<zone>[a-z+-][\w/:+-]*))?`;
const weekday = `(?:(?<weekday>${weekdays.join('|')}),? )?`;
const month = `(?<month>${months.join('|')})`;

const clockForms = [
  clock,
  // ISO 8601, the logs of ZooKeeper and ClickHouse, and our own output.
  String.raw`(?<year>\d{4})[-.](?<month>\d\d)[-.](?<day>\d\d)[T ]${clock}`,
  // `date` in its English locales, `date -R`, and the times that zkCli.sh prints.
  String.raw`${weekday}${month} (?<day>\d\d?) ${clock} (?<year>\d{4})`,
  String.raw`${weekday}(?<day>\d\d?) ${month} ${clock} (?<year>\d{4})`,
  String.raw`${weekday}(?<day>\d\d?) ${month} (?<year>\d{4}) ${clock}`,
].map((form) => new RegExp(`^${form}$`, 'i'));

/** The groups of one of the forms, as they were typed. */
type Parts = Readonly<Partial<Record<string, string>>>;

function clockTimeIn(text: string, now: number): Time {
  const parts: Parts | undefined = clockForms.map((form) => form.exec(text)?.groups).find(Boolean);
  if (parts === undefined) throw noTime(text);
  const zone = parts['zone'] === undefined ? machineZone() : typedZone(parts['zone']);
  const sinceMidnightMs = timeOfDayMs(parts, text);
  const [at, twice] =
    parts['year'] === undefined
      ? lastShowing(zone, sinceMidnightMs, now)
      : momentsShowing(zone, midnightOf(parts, text) + sinceMidnightMs);
  if (at === undefined || twice !== undefined)
    throw new TimeError(
      `the clocks of ${zone.name} show '${text}' ${at === undefined ? 'never' : 'twice'}, because of daylight saving time.`,
      '  Write the time with UTC, or with an offset such as +01:00.',
    );
  const offset = utcOffsetWords(zone.offsetMsAt(at));
  // In summer, people write CET for both UTC+01:00 and the time on their clocks.
  if (zone.usedIn !== undefined && zone.usedIn.offsetMsAt(at) !== zone.offsetMsAt(at))
    throw new TimeError(
      `${zone.name} is ${offset}, but at that time ${zone.usedIn.name} has ${utcOffsetWords(zone.usedIn.offsetMsAt(at))}.`,
      `  Write ${offset} or ${zone.usedIn.name} in place of ${zone.name}.`,
    );
  const assumedZone = zone.name === 'UTC' ? offset : `${zone.name}, ${offset}`;
  return { kind: 'time', at, assumedZone: parts['zone'] === undefined ? assumedZone : null };
}

function typedZone(typed: string): TimeZone {
  const named = zoneNamed(typed);
  if (named.kind === 'zone') return named.zone;
  throw new TimeError(
    named.kind === 'ambiguous'
      ? `${typed} is the name of several time zones: ${formatList(named.meanings)}.`
      : `'${typed}' is no time zone that Succession knows.`,
    `  In its place, write UTC, an offset such as +01:00, or a name such as ${named.kind === 'ambiguous' ? named.meanings[0] : 'Europe/Berlin'}.`,
  );
}

function timeOfDayMs({ hour, minute, second = '0', fraction = '', half }: Parts, text: string): number {
  if (Number(hour) > (half === undefined ? 23 : 12)) throw noTime(text);
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/^p/i.test(half) ? 12 : 0);
  return ((hours * 60 + Number(minute)) * 60 + Number(second)) * 1000 + fractionMs(fraction);
}

function midnightOf(parts: Parts, text: string): number {
  const named = months.indexOf(parts['month']?.toLowerCase() ?? '');
  const index = named < 0 ? Number(parts['month']) - 1 : named;
  const date = new Date(Date.UTC(Number(parts['year']), index, Number(parts['day'])));
  // February 30 would become a day in March.
  if (date.getUTCMonth() !== index || Number(parts['year']) < 2000) throw noTime(text);
  if (parts['weekday'] !== undefined && parts['weekday'].toLowerCase() !== weekdays[date.getUTCDay()])
    throw new TimeError(
      `the day and the weekday in '${text}' contradict each other.`,
      '  Correct one of them.',
    );
  return date.getTime();
}

/** The past moments with this time of day, on the last day that has reached it. */
function lastShowing(zone: TimeZone, sinceMidnightMs: number, now: number): readonly number[] {
  const nowOnClock = now + zone.offsetMsAt(now);
  const today = nowOnClock - (nowOnClock % dayMs) + sinceMidnightMs;
  const past = momentsShowing(zone, today).filter((at) => at <= now);
  return past.length > 0 || today <= nowOnClock ? past : momentsShowing(zone, today - dayMs);
}
