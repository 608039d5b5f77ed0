// The fields of a request that describe a recovery. Each has the name and the meaning of an option of
// `succession recover`, and messages name that option.

import { resolve } from 'node:path';
import * as z from 'zod';
import { parseReplacement } from '../../model/address-sets/address-list.js';
import type { Address } from '../../model/ensemble.js';
import { runNameSchema } from '../../planner/recovery/recovery.js';
import type { LostAndNew } from '../../planner/recovery/recovery-plan.js';
import type { WantedSource } from '../../servers/recovery/recovery-request.js';
import { lineSchema } from '../operate.js';
import { type KnownNames, replacementsWithFullNames } from '../planning/full-names.js';
import { addresses, hostsList, hostsText, oneAddress } from '../planning/typed-hosts.js';
import { badInput, valueOf } from '../problem.js';
import { pastMomentOf } from './past-moment.js';

export const recoveryFields = {
  /** Hosts that are lost and stay off. One without a replacement leaves the server list. */
  gone: hostsList.default([]),
  /** `OLD=NEW` for each gone host whose server id a new host gets. */
  replace: hostsList.default([]),
  /** The host whose data all servers get. With `fromBackup`: the host whose backup they get. */
  fromDisk: hostsText.optional(),
  /** The run whose backup all servers get. */
  fromBackup: runNameSchema.optional(),
  /** A folder on this machine with the snapshots and logs that all servers get, or with their `version-2`. */
  fromFolder: lineSchema.min(1).optional(),
  /** An archive on this machine, from `backup` or from `tar`, or a single snapshot. */
  fromFile: lineSchema.min(1).optional(),
  /** A time such as `2026-12-27T14:05Z` or `5m`, or a zxid such as `0x100000261`. Only the transactions before it count. */
  before: lineSchema.optional(),
  /** The path of a znode. Only the transactions before the deletion of the missing znodes in its subtree count. */
  beforeDelete: lineSchema.optional(),
  /** What becomes of the sessions in the data. Default: `end` if writes are known to be given up, otherwise `keep`. */
  sessions: z.enum(['end', 'keep']).optional(),
  /** Unfinished recoveries of other machines that will not continue. */
  takeOver: z.array(runNameSchema).readonly().default([]),
  /** Accept a source that lacks transactions, or that could not be read to its end. The consent to the plan does not. */
  allowDamagedSource: z.boolean().default(false),
  /** Go on although the log of a stopped server names a cause that would keep it down. */
  ignoreLogs: z.boolean().default(false),
};

type RecoveryFields = z.output<z.ZodObject<typeof recoveryFields>>;

const kind = 'ip-or-host-name';
const noNames: KnownNames = { servers: [], spares: [] };

/** The lost hosts and their replacements. Throws bad input if the two options contradict each other. */
export function lostHostsOf(
  request: Pick<RecoveryFields, 'gone' | 'replace'>,
  names: KnownNames = noNames,
): {
  readonly gone: readonly Address[];
  readonly replacements: readonly LostAndNew[];
} {
  const gone = [...new Set(addresses(request.gone, kind, '--gone', names.servers))];
  const replacements = replacementsWithFullNames(request.replace, names).map((text, index): LostAndNew => {
    const { old: lost, new: added } = valueOf(parseReplacement(text, kind, `--replace, item ${index + 1}`));
    if (lost === added)
      throw badInput(
        `--replace ${text} names one host twice.`,
        `  If ${lost} answers again with an empty disk, leave out --gone and --replace for it: it gets the data.`,
      );
    if (!gone.includes(lost))
      throw badInput(
        `--replace ${text}: a recovery replaces only hosts that are gone.`,
        `  If ${lost} is lost, add --gone ${lost}. Otherwise replace it after the recovery, with succession apply.`,
      );
    if (gone.includes(added))
      throw badInput(`--replace ${text}: --gone names ${added} too.`, '  Name another new host.');
    return { lost, added };
  });
  const named = replacements.flatMap(({ lost, added }) => [lost, added]);
  const twice = named.find((address, index) => named.indexOf(address) < index);
  if (twice !== undefined)
    throw badInput(`--replace names ${twice} twice.`, '  Give each gone host a new host of its own.');
  return { gone, replacements };
}

/** `now`: the moment from which `5m` counts, in ms since 1970. Throws bad input if the options name two sources. */
export function sourceOf(
  request: Pick<
    RecoveryFields,
    'before' | 'beforeDelete' | 'fromDisk' | 'fromBackup' | 'fromFolder' | 'fromFile'
  >,
  names: KnownNames = noNames,
  now: number = Date.now(),
): WantedSource {
  const { fromDisk, fromBackup, fromFolder, fromFile } = request;
  const host = fromDisk === undefined ? null : oneAddress(fromDisk, kind, '--from-disk', names.servers);
  if ([fromFile, fromFolder, fromBackup ?? fromDisk].filter((one) => one !== undefined).length > 1)
    throw badInput(
      `${fromFile === undefined ? '--from-folder' : '--from-file'} can’t be combined with another --from option.`,
      '  Name one source for the data.',
    );
  if (fromFile === '-')
    throw badInput(
      '--from-file can’t read the standard input, because a resumed recovery needs the archive again.',
      '  Save it as a file.',
    );
  const before = pastMomentOf(request.before, request.beforeDelete, now);
  if (fromFile !== undefined) return { kind: 'file', path: resolve(fromFile), before };
  if (fromFolder !== undefined) return { kind: 'folder', path: resolve(fromFolder), before };
  if (fromBackup !== undefined) return { kind: 'backup', run: fromBackup, host, before };
  return host === null ? { kind: 'best-disk', before } : { kind: 'disk', host, before };
}
