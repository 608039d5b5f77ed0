// Durations as people type them: `0`, `90s`, `15m`, `1h30m`.

const unitsMs = [
  [['s', 'sec', 'secs', 'second', 'seconds'], 1000],
  [['m', 'min', 'mins', 'minute', 'minutes'], 60_000],
  [['h', 'hr', 'hrs', 'hour', 'hours'], 3_600_000],
  [['d', 'day', 'days'], 86_400_000],
] as const;

const maxLength = 40;

/** The duration in whole ms, or null if the text is none. Every number but 0 needs a unit. */
export function parseDuration(typed: string): number | null {
  const text = typed.trim().toLowerCase().replaceAll(/\s/g, ' ');
  if (text === '0') return 0;
  if (text === '' || text.length > maxLength) return null;
  let [totalMs, read] = [0, 0];
  for (const [whole, number, unit] of text.matchAll(/(\d+(?:\.\d+)?) *([a-z]+) */gy)) {
    const known = unitsMs.find(([names]) => names.some((name) => name === unit));
    if (known === undefined) return null;
    totalMs += Number(number) * known[1];
    read += whole.length;
  }
  return read === text.length ? Math.round(totalMs) : null;
}

/** The value of a key or an option that counts in ms: `500`, `500ms`, or a duration such as `15m`. Null: none of these. */
export function millisecondsIn(typed: string): number | null {
  const digits = /^(\d{1,15})\s?(?:ms)?$/i.exec(typed.trim())?.[1];
  return digits === undefined ? parseDuration(typed) : Number(digits);
}

/** A duration that somebody has chosen, without rounding: `60 min`, `90 s`, `2 h`. */
export function typedDuration(ms: number): string {
  if (ms > 3_600_000 && ms % 3_600_000 === 0) return `${ms / 3_600_000} h`;
  return ms > 0 && ms % 60_000 === 0 ? `${ms / 60_000} min` : `${ms / 1000} s`;
}
