// `--reboot` and the options that go with it.

import type { RebootRequest } from '../../model/change.js';
import type { Address } from '../../model/ensemble.js';
import { parseDuration } from '../../model/typed-duration.js';
import { badInput } from '../problem.js';

/** A server with much memory tests it for several minutes, and a file system check can follow. */
const usualLimitMs = 15 * 60_000;
const [shortestLimitMs, longestLimitMs] = [1000, 86_400_000];

/** The reboots of `members`, or of all servers if that list is empty. */
export function rebootRequest(
  members: readonly Address[],
  {
    whileStopped,
    rebootLimit,
  }: Readonly<Partial<Record<'whileStopped' | 'rebootLimit', string | undefined>>>,
): RebootRequest {
  const limitMs = rebootLimit === undefined ? usualLimitMs : parseDuration(rebootLimit);
  if (limitMs === null || limitMs < shortestLimitMs || limitMs > longestLimitMs)
    throw badInput(
      `--reboot-limit: '${rebootLimit}' is not a duration between 1 second and 1 day.`,
      '  Give a number with its unit, such as 90s or 30m.',
    );
  return { kind: 'reboot', members, whileStopped: whileStopped ?? null, limitMs };
}
