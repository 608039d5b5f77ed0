// Compares the tree of the source with the present one, for the plan of a recovery. Read-only.

import { ownNode } from '../../../clients/zookeeper/access.js';
import { firstRanked, isUsable } from '../../../planner/recovery/choose-disk.js';
import type { Recovery } from '../../../planner/recovery/recovery.js';
import { recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import { groupChanges, type TreeChanges } from '../../../planner/recovery/tree-changes.js';
import { partBytes } from '../../storage/disk/disk-content.js';
import { countingOpen, readingProgress } from '../../storage/disk/read-disk.js';
import { compareTrees, type TreeFiles } from '../../storage/tree/compare-trees.js';
import type { CheckedSource } from '../source/find-source.js';
import type { ReadingHosts } from '../source/read-sources.js';
import type { AnsweringHost } from './host-state.js';

export interface ChangeSubject extends Pick<Recovery, 'leaders' | 'znodes'> {
  readonly source: Pick<CheckedSource, 'source' | 'content'>;
  readonly survivors: readonly Pick<AnsweringHost, 'address' | 'content'>[];
}

/** Without a quorum, clients wait. So both trees together may take only a fraction of a second. */
const outageBytes = 4 * 1024 ** 2;
/** Each takes about 150 bytes of this machine's memory. */
const maxZnodes = 2_000_000;

/**
 * The present tree is that of the leader, or without a quorum that of the best disk. Null: the source is that tree. Never
 * throws because of a host or a file. `onVanishing` gets the path of each znode that only the present tree has.
 */
export async function changedZnodes(
  { cluster, say }: ReadingHosts,
  { source: { source, content }, survivors, leaders, znodes = 0 }: ChangeSubject,
  onVanishing?: (path: string) => void,
): Promise<TreeChanges | null> {
  const [leader, rival] = leaders;
  if (rival !== undefined) return notCompared('two members lead, so there is no one present tree');
  const present =
    leader === undefined
      ? firstRanked(survivors.map((host) => host.content))
      : survivors.find(({ address }) => address === leader.host)?.content;
  if (present === undefined) return notCompared('no surviving disk has a tree');
  const { host } = present.disk;
  const isDisk = source.kind === 'disk' || source.kind === 'best-disk';
  if (isDisk && source.host === host && source.before === undefined) return null;
  if (present.disk.kind !== 'data' || !isUsable(content.disk))
    return notCompared(`the files of ${host} are not intact, so they do not show the present tree`);
  if (leader === undefined && partBytes(present.needed) + partBytes(content.needed) > outageBytes)
    return notCompared('no quorum serves, and clients would have to wait for the comparison');
  if (Math.max(znodes, leader?.nodeCount ?? 0) > maxZnodes)
    return notCompared(`a tree has more than ${maxZnodes} znodes`);

  const filesOf = ({ at, needed }: CheckedSource['content']): TreeFiles => ({
    open: countingOpen(at, readingProgress(`${at.name}: compare the znodes in`, partBytes(needed), say)),
    needed,
  });
  const ignored = ['/zookeeper', ownNode({ node: cluster.security?.node })];
  const compared = await compareTrees(filesOf(content), filesOf(present), ignored);
  if (compared.kind === 'compared') {
    for (const { kind, path } of compared.znodes) if (kind === 'vanish') onVanishing?.(path);
    return { kind: 'compared', host, groups: groupChanges(compared.znodes) };
  }
  const files = compared.side === 'source' ? recoverySourceWords(source) : `the disk of ${host}`;
  return notCompared(`${files} can't be read: ${compared.reason}`);
}

function notCompared(reason: string): TreeChanges {
  return { kind: 'not-compared', reason };
}
