import { assert, expect, test } from 'vitest';
import { memoryDisk, standInDisks, standInSite } from '../../../../test/support/zookeeper/memory-disks.js';
import { doubtful, early, lost, served } from '../../../../test/support/zookeeper/recorded-histories.js';
import { compareCopy } from './compare-copy.js';

const histories = { early, lost, doubtful };

test.each([
  ['r1', 'early', [], 'contained'],
  ['r1', 'lost', [], 'other-history'],
  // The znode answers in place of the logs, for that host.
  ['r1', 'doubtful', ['r1 zk1'], 'contained'],
  ['r1', 'doubtful', ['r1 zk2'], 'unknown'],
  // A step has kept it, so its server can have served other data.
  ['disk-1', 'early', [], 'unknown'],
  ['disk-1', 'lost', [], 'other-history'],
] as const)(
  'the kept disk %s with the history %s and the list %j is %s',
  async (name, history, contained, kind) => {
    standInDisks({ zk2: memoryDisk('zk2', served), [`zk1/${name}`]: memoryDisk('zk1', histories[history]) });
    const access = standInSite({ zk2: 'leader' });
    const owner = access.ownerOf('zk1');
    assert(owner !== undefined);
    const copy = { name, kind: 'kept-disk', folders: [], isRestorable: true, givenUp: null } as const;
    const ensemble = { access, members: ['zk1', 'zk2'], leader: 'zk2', contained };
    expect((await compareCopy(ensemble, owner, copy, [])).kind).toBe(kind);
  },
);
