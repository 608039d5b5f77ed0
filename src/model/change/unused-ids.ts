import type { Member } from '../ensemble.js';

/** The largest id that works with every setting: `extendedTypesEnabled` excludes 255. */
export const largestId = 254;

/**
 * Unused ids for new members: the next ones above all members, from `least` on. After 254 come the free ids
 * below, unless larger ids are in use.
 */
export function unusedIds(
  members: readonly Member[],
  count: number,
  observerIds: readonly number[] = [],
  least = 1,
): readonly number[] {
  const taken = [...members.map((member) => member.id), ...observerIds];
  const highest = Math.max(least - 1, ...members.map((member) => member.id));
  const last = highest > largestId ? highest + count + observerIds.length : largestId;
  const above = Array.from({ length: last - highest }, (_, index) => highest + 1 + index);
  const below = highest > largestId ? [] : Array.from({ length: highest }, (_, index) => highest - 1 - index);
  return [...above, ...below].filter((id) => !taken.includes(id)).slice(0, count);
}
