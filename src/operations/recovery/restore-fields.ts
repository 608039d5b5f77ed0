// The fields of a request that describe a restore. Each has the name and the meaning of an option of `succession restore`.

import * as z from 'zod';
import { compact } from '../../model/compact.js';
import type { PastMoment } from '../../planner/recovery/recovery.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { reservedZnodes, type RestoreRequest } from '../../servers/restore/survey-restore.js';
import { isInSubtree } from '../../servers/storage/tree/read-znodes.js';
import { lineSchema } from '../operate.js';
import { namesOf } from '../planning/full-names.js';
import { badInput } from '../problem.js';
import { typedZxid } from './past-moment.js';
import { recoveryFields, sourceOf } from './recovery-fields.js';

const { fromDisk, fromBackup, fromFolder, fromFile, before, beforeDelete, allowDamagedSource } =
  recoveryFields;

export const restoreFields = {
  /** The subtree in the source. */
  path: lineSchema,
  /** The path that the subtree gets. Default: `path`. */
  to: lineSchema.optional(),
  /** Also set the znodes that exist with other values. */
  overwrite: z.boolean().default(false),
  fromDisk,
  fromBackup,
  fromFolder,
  fromFile,
  before,
  beforeDelete,
  /** A zxid: undo the deletion that has this transaction, as a plan or a refusal names it. */
  deletion: lineSchema.optional(),
  allowDamagedSource,
  /** Leave the versions and counters low that would take more than an hour. The consent to the plan does not include this. */
  allowLowCounters: z.boolean().default(false),
  /** Return the plan, and change nothing. */
  dryRun: z.boolean().default(false),
};

/** `beganAt`: from then a time such as `5m` counts. Throws bad input. */
export function restoreRequestOf(
  fields: z.output<z.ZodObject<typeof restoreFields>>,
  cluster: LiveCluster,
  clusterFile: string,
  beganAt: number,
): RestoreRequest {
  const reserved = reservedZnodes(cluster.reach);
  const path = restoredPathOf(fields.path, reserved);
  const to = fields.to === undefined ? path : restoredPathOf(fields.to, reserved);
  const named = sourceOf(fields, namesOf(cluster), beganAt);
  // The present state of a member's disk has nothing to restore.
  const needsMoment =
    named.before === undefined &&
    (named.kind === 'best-disk' || named.kind === 'disk' || fields.deletion !== undefined);
  if (needsMoment && path === '/')
    throw badInput(
      'The root can’t be deleted, so it names no deletion.',
      '  Name a deeper path, or add --before TIME.',
    );
  const moment = needsMoment ? ({ kind: 'deletion', path } as const) : named.before;
  return {
    clusterFile,
    subtree: { path, to, overwrite: fields.overwrite },
    source: {
      ...named,
      before: fields.deletion === undefined ? moment : namedDeletion(moment, fields.deletion),
    },
    overrides: compact([
      fields.allowDamagedSource && '--allow-damaged-source',
      fields.allowLowCounters && '--allow-low-counters',
    ] as const),
    isDryRun: fields.dryRun,
    gone: [],
    replacements: [],
    takesOver: [],
  };
}

function namedDeletion(moment: PastMoment | undefined, typed: string): PastMoment {
  if (moment?.kind !== 'deletion')
    throw badInput('--deletion can’t be combined with --before.', '  Name one moment.');
  const zxid = typedZxid(typed);
  if (zxid === undefined)
    throw badInput(
      `--deletion: '${typed}' is no zxid.`,
      '  Copy it from the plan or the refusal, such as 0x100000261.',
    );
  return { ...moment, zxid };
}

/** `PathUtils.validatePath`. Java sees a character beyond U+FFFF as two from the first of these ranges. */
const forbidden = /[\p{Cc}\u{D800}-\u{F8FF}\u{FFF0}-\u{10FFFF}]/u;

export function isZnodePath(path: string): boolean {
  return path.startsWith('/') && !forbidden.test(path) && !/\/\.\.?(?:\/|$)/.test(path);
}

/** Throws bad input. */
export function restoredPathOf(typed: string, reserved: readonly string[]): string {
  const names = typed.split('/').filter((name) => name !== '');
  if (!isZnodePath(typed))
    throw badInput(`'${typed}' is no path of a znode.`, '  Write it from the root, such as /kafka/brokers.');
  const path = `/${names.join('/')}`;
  const top = reserved.find((one) => isInSubtree(path, one));
  if (top !== undefined)
    throw badInput(
      `A restore neither reads nor writes ${top}: it belongs to ${top === '/zookeeper' ? 'ZooKeeper' : 'Succession'} itself.`,
      '  Name the subtree of an application.',
    );
  return path;
}
