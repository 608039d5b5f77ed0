// Rounds in which several ways take turns, and their figures. Pure.
//
// The speed of a machine drifts. So a ratio compares only the runs of one round, and a table has the median of these ratios.

/** The ways of all rounds. Every second round has the opposite order, so that no way always follows the same one. */
export function inTurns<Way>(ways: readonly Way[], rounds: number): readonly Way[] {
  return Array.from({ length: rounds }, (_, round) => (round % 2 === 0 ? ways : ways.toReversed())).flat();
}

/** The value of an option. Throws for any other text than a positive number. */
export function countIn(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`${option} ${text}: give a whole number from 1`);
  return Number(text);
}

/** The entries that an option names, with commas between them. Throws for an unknown name. */
export function chosen<Value>(
  option: string,
  names: string,
  all: Readonly<Record<string, Value>>,
): readonly (readonly [string, Value])[] {
  return [...new Set(names.split(','))].map((name) => {
    const value = Object.hasOwn(all, name) ? all[name] : undefined;
    if (value === undefined) throw new Error(`${option} ${name}: choose from ${Object.keys(all).join(', ')}`);
    return [name, value] as const;
  });
}

/** The middle value; of an even number, the higher one. */
export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** `0.50 (0.42 to 0.61)`: the median and the range of `ours[round] / theirs[round]`. Empty unless each round has a ratio. */
export function ratioWithRange(ours: readonly number[], theirs: readonly number[]): string {
  if (ours.length === 0 || ours.length !== theirs.length || theirs.includes(0)) return '';
  const ratios = ours.map((value, round) => value / (theirs[round] ?? Number.NaN));
  return `${median(ratios).toFixed(2)} (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
}
