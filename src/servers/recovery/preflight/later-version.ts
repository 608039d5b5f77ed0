// Whether the servers could load a backup that a later ZooKeeper has written. Pure.

import { compareVersions } from '../../../model/change/upgrade.js';
import type { DiskContent } from '../../storage/disk/disk-content.js';

/** `writer`: the version in the manifest, if there is one. Null: nothing shows that `version` could not load these files. */
export function whyUnloadable(
  { needed, digest }: DiskContent,
  writer: string | undefined,
  version: string,
): string | null {
  const compressed = needed.find(({ file }) => /\.(?:gz|snappy)$/.test(file.name))?.file.name;
  if (compressed !== undefined && compareVersions(version, '3.6.0') < 0)
    return `has the compressed ${compressed}, which ZooKeeper ${version} can't load`;
  // 3.5 has added types of transactions, such as create2. Digests came with 3.6.
  const hasLaterTypes = writer === undefined ? digest !== null : compareVersions(writer, '3.5.0') >= 0;
  return hasLaterTypes && compareVersions(version, '3.5.0') < 0
    ? `is from ZooKeeper ${writer ?? '3.6 or later'}, and ZooKeeper ${version} does not know all its types of transactions`
    : null;
}
