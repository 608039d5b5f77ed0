// Parses the values of `--before` and `--before-delete`.

import { type PastMoment, zxidSchema } from '../../planner/recovery/recovery.js';
import { badInput } from '../problem.js';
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
  if (before === undefined) return undefined;
  const zxid = typedZxid(before);
  return zxid === undefined ? typedTimeOf(before.trim(), now) : { kind: 'zxid', zxid };
}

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
