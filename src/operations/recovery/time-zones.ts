// The time zones that an operator can name, and the moments at which their clocks show a time.

/** `offsetMsAt`: its clocks minus UTC, at a moment in ms since 1970. */
export interface TimeZone {
  readonly name: string;
  readonly offsetMsAt: (at: number) => number;
  /** For an abbreviation such as CET: a zone that uses it for a part of the year or more. */
  readonly usedIn?: TimeZone;
}

const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

export function machineZone(): TimeZone {
  return {
    // Node has no name for a value of TZ that it does not know.
    name: Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC',
    offsetMsAt: (at) => -new Date(at).getTimezoneOffset() * 60_000,
  };
}

/** The abbreviations with one meaning: the hours ahead of UTC, and a place that uses it. */
const abbreviations: ReadonlyMap<string, readonly [number, string]> = new Map([
  ['WET', [0, 'Europe/Lisbon']],
  ['WEST', [1, 'Europe/Lisbon']],
  ['CET', [1, 'Europe/Berlin']],
  ['CEST', [2, 'Europe/Berlin']],
  ['EET', [2, 'Europe/Athens']],
  ['EEST', [3, 'Europe/Athens']],
  ['SAST', [2, 'Africa/Johannesburg']],
  ['MSK', [3, 'Europe/Moscow']],
  ['HKT', [8, 'Asia/Hong_Kong']],
  ['SGT', [8, 'Asia/Singapore']],
  ['JST', [9, 'Asia/Tokyo']],
  ['KST', [9, 'Asia/Seoul']],
  ['AEST', [10, 'Australia/Sydney']],
  ['AEDT', [11, 'Australia/Sydney']],
  ['NZST', [12, 'Pacific/Auckland']],
  ['NZDT', [13, 'Pacific/Auckland']],
  ['EST', [-5, 'America/New_York']],
  ['EDT', [-4, 'America/New_York']],
  ['MST', [-7, 'America/Denver']],
  ['MDT', [-6, 'America/Denver']],
  ['PDT', [-7, 'America/Los_Angeles']],
]);

/** The abbreviations that `date` or Java use for zones with different offsets. */
const ambiguous: ReadonlyMap<string, readonly string[]> = new Map([
  ['AST', ['America/Halifax', 'Asia/Riyadh']],
  ['BST', ['Europe/London', 'Asia/Dhaka']],
  ['CDT', ['America/Chicago', 'America/Havana']],
  ['CST', ['America/Chicago', 'Asia/Shanghai', 'America/Havana']],
  ['IST', ['Asia/Kolkata', 'Europe/Dublin', 'Asia/Jerusalem']],
  ['PST', ['America/Los_Angeles', 'Asia/Manila']],
]);

type NamedZone =
  | { readonly kind: 'zone'; readonly zone: TimeZone }
  | { readonly kind: 'ambiguous'; readonly meanings: readonly string[] }
  | { readonly kind: 'unknown' };

/** Reads `UTC`, `+01:00`, `UTC+1`, `CET` or `Europe/Berlin`. */
export function zoneNamed(typed: string): NamedZone {
  const name = typed.toUpperCase();
  const meanings = ambiguous.get(name);
  if (meanings !== undefined) return { kind: 'ambiguous', meanings };
  const zone = abbreviatedZone(name) ?? offsetZone(name) ?? ianaZone(typed);
  return zone === undefined ? { kind: 'unknown' } : { kind: 'zone', zone };
}

function abbreviatedZone(name: string): TimeZone | undefined {
  const [hours, place = ''] = abbreviations.get(name) ?? [];
  if (hours === undefined) return undefined;
  const usedIn = ianaZone(place);
  return { name, offsetMsAt: () => hours * hourMs, ...(usedIn !== undefined && { usedIn }) };
}

function offsetZone(name: string): TimeZone | undefined {
  const offsetMs = offsetMsIn(name);
  return offsetMs === undefined ? undefined : { name, offsetMsAt: () => offsetMs };
}

function offsetMsIn(name: string): number | undefined {
  if (['Z', 'UTC', 'GMT'].includes(name)) return 0;
  const [, sign, hours, minutes = '0'] = /^(?:UTC|GMT)?([+-])(\d\d?)(?::?([0-5]\d))?$/.exec(name) ?? [];
  if (hours === undefined || Number(hours) > 14) return undefined;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

function ianaZone(timeZone: string): TimeZone | undefined {
  // `Intl` also takes some abbreviations, and picks one of their meanings.
  if (!timeZone.includes('/')) return undefined;
  try {
    const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
    const offsetMsAt = (at: number): number =>
      offsetMsIn(format.formatToParts(at).find(({ type }) => type === 'timeZoneName')?.value ?? '') ?? NaN;
    return { name: timeZone, offsetMsAt };
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/**
 * The moments at which the clocks of the zone show `onClock`, which counts ms since 1970 on those clocks. When daylight
 * saving time begins or ends, there are none or two.
 */
export function momentsShowing({ offsetMsAt }: TimeZone, onClock: number): readonly number[] {
  const offsets = new Set([onClock - dayMs, onClock + dayMs].map(offsetMsAt));
  return [...offsets].map((offset) => onClock - offset).filter((at) => at + offsetMsAt(at) === onClock);
}

/** `UTC+01:00`. */
export function utcOffsetWords(offsetMs: number): string {
  return `UTC${offsetMs < 0 ? '-' : '+'}${new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)}`;
}
