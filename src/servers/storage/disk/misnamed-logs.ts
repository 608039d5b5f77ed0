// Files that ZooKeeper never writes, but takes for transaction logs. Pure.

import { basename, join } from 'node:path/posix';
import { compareVersions } from '../../../model/change/upgrade.js';
import { type DiskListing, logsAfter } from './disk-files.js';

/** From this version, `Util.getZxidFromName` ignores all after the second dot, for compressed snapshots. */
export const ignoresSuffixSince = '3.6.0';

/**
 * The files such as `log.200000001.bak` that a start from this snapshot can read. If a log has the same zxid in its name,
 * the order in the folder decides which of the two comes first, or is the only one that the server reads.
 */
export function misnamedLogs(
  {
    listing: { files, strayFiles },
    logFolder,
  }: { readonly listing: DiskListing; readonly logFolder: string },
  snapshotZxid: bigint,
  version: string | null,
): readonly string[] {
  if (version !== null && compareVersions(version, ignoresSuffixSince) < 0) return [];
  const logs = strayFiles
    .filter(
      ({ path }) =>
        /^log\.[\da-f]{1,16}\./.test(basename(path)) && join(path, '..') === join(logFolder, 'version-2'),
    )
    .map((file) => ({ ...file, kind: 'log' as const }));
  const [first] = logsAfter([...files, ...logs], snapshotZxid);
  return logs.filter(({ zxid }) => zxid >= (first?.zxid ?? 0n)).map(({ path }) => path);
}
