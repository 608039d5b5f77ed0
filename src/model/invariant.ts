// Assertions. They stay on in production.

/** A wrong assumption of this program, never bad input. Exit status 1. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Throws {@link InvariantError} unless `condition` is true. `message`: the assumption, with the observed
 * values.
 */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(`broken assumption: ${message}`);
}

/** The element at an index that must exist. */
export function at<T>(items: readonly T[], index: number): T {
  const item = items[index];
  if (item === undefined)
    throw new InvariantError(`broken assumption: place ${index} of ${items.length} exists`);
  return item;
}
