import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { dataFolderWith, type Files } from '../../../../test/support/zookeeper/history-files.js';
import { mixedTreeFolder } from '../../../../test/support/zookeeper/mixed-tree.js';
import { clusterOf } from '../../../../test/support/zookeeper/plain-cluster.js';
import {
  anew,
  early,
  lost,
  served,
  standalone,
  without,
} from '../../../../test/support/zookeeper/recorded-histories.js';
import { recoveryHosts, type Survivor, survivorsWith } from '../../../../test/support/zookeeper/survivors.js';
import type { Recovery } from '../../../planner/recovery/recovery.js';
import * as cuts from '../point-in-time/truncate-disk.js';
import * as digests from '../../storage/tree/snapshot-digest.js';
import { findSource } from './find-source.js';
import type { RecoveryRequest, WantedSource } from '../recovery-request.js';

const best = { kind: 'best-disk' } as const;
const diskOf = (host: string) => ({ kind: 'disk', host }) as const;
const backupOf = (host: string | null = null) => ({ kind: 'backup', run: 'r1', host }) as const;
const before = (zxid: string) => ({ before: { kind: 'zxid', zxid } }) as const;

/** Such as `disk zk1 0x100000007, without zk2`: the source, its last zxid, and who has further writes. */
async function choice(
  hosts: readonly (Survivor | Files)[],
  source: WantedSource = best,
  overrides: RecoveryRequest['overrides'] = [],
  version = '3.8.0',
) {
  const survivors = await survivorsWith(
    Object.fromEntries(
      hosts.map((host, index) => [`zk${index + 1}`, 'files' in host ? (host as Survivor) : { files: host }]),
    ),
  );
  const leaders = survivors.flatMap(({ address, service }) =>
    service.mode === 'leader' ? [{ host: address }] : [],
  );
  const cluster = clusterOf(['zk1', 'zk2', 'zk3'], { version });
  const found = await findSource(
    { ...recoveryHosts, cluster },
    {
      request: { clusterFile: 'c.yaml', gone: [], replacements: [], takesOver: [], source, overrides },
      members: cluster.ensemble,
      survivors,
      others: [],
      leaders: leaders as unknown as Recovery['leaders'],
    },
  );
  if (found.kind === 'refused') return 'refused';
  const place = 'host' in found.source ? ` ${found.source.host}` : '';
  const passed = found.passedOver.map(({ host, backup }) => `, without ${backup ?? host}`);
  const unread = found.notes.some((note) => note.includes("its files can't be read"))
    ? ', and names an unread one'
    : '';
  return `${found.source.kind}${place} ${found.source.last.zxid}${passed.join('')}${unread}`;
}

const withGap = without(standalone, 'snapshot.192', 'snapshot.13e', 'log.ec');
const withoutLogs = without(standalone, ...Object.keys(standalone).filter((name) => name.startsWith('log.')));
/** zk1 had `lost`, and has then joined the reverted members. */
const joined = { ...served, 'log.100000001': lost['log.100000001'] ?? '' };
const leading = { files: served, mode: 'leader' } as const;

test.each<[string, (Survivor | Files)[], string]>([
  ['the newest state of one history', [early, served, {}], 'best-disk zk2 0x300000005'],
  ['the longer log of one epoch', [early, lost], 'best-disk zk2 0x10000000c'],
  ['no disk if the members were reverted, and another one has the lost writes', [lost, served], 'refused'],
  ['no disk if members have begun anew', [lost, anew], 'refused'],
  ['no disk if its own older logs have lost writes', [joined, served], 'refused'],
  ['no disk if a backup has lost writes', [{ files: served, backups: { r1: lost } }], 'refused'],
  [
    'a disk if that backup was given up',
    [{ files: served, backups: { r1: lost }, givenUp: 'x' }],
    'best-disk zk1 0x300000005',
  ],
  [
    'a disk if a recovery has given up that backup',
    [{ files: { ...served, currentEpoch: '1003' }, backups: { r1: lost } }],
    'best-disk zk1 0x300000005',
  ],
  [
    'a disk that contains the backups',
    [{ files: served, backups: { r1: early } }],
    'best-disk zk1 0x300000005',
  ],
  ['no disk if a backup is ahead of it', [{ files: early, backups: { r1: lost } }], 'refused'],
  [
    'a disk, and names a backup that is not listed',
    [{ files: served, backups: { r1: null } }],
    'best-disk zk1 0x300000005, without r1',
  ],
  [
    'a disk, and names one that is not compared',
    [served, { files: early, isSilent: true }],
    'best-disk zk1 0x300000005, without zk2',
  ],
  ['no disk while a quorum serves', [leading, served], 'refused'],
  [
    'no disk after a recovery has ended in the middle of one',
    [served, { files: early, replacedBy: 'r0' }],
    'refused',
  ],
  ['no damaged disk', [withGap], 'refused'],
  ['a whole disk before a damaged one', [withGap, standalone], 'best-disk zk2 0x197'],
  ['no disk while the logs of another one are not mounted', [standalone, withoutLogs], 'refused'],
  ['one of a quorum of whole disks, also then', [standalone, withoutLogs, standalone], 'best-disk zk1 0x197'],
  [
    'no disk beside an empty one if a backup has lost writes',
    [{ files: {}, backups: { r1: lost } }, served],
    'refused',
  ],
  ['no empty disk', [{}, {}], 'refused'],
])('by itself, a recovery takes %s', async (_, hosts, expected) => {
  expect(await choice(hosts)).toBe(expected);
});

test.each<[string, (Survivor | Files)[], WantedSource, string]>([
  ['the disk with the lost writes', [lost, served], diskOf('zk1'), 'disk zk1 0x10000000c'],
  ['the reverted disk', [lost, served], diskOf('zk2'), 'disk zk2 0x300000005, without zk1'],
  ['a disk while a quorum serves', [early, leading], diskOf('zk1'), 'disk zk1 0x100000007'],
  ['a host that has not survived', [served], diskOf('zk2'), 'refused'],
  ['an empty disk', [served, {}], diskOf('zk2'), 'refused'],
  ['a damaged disk', [withGap], diskOf('zk1'), 'refused'],
  [
    'the older logs of a disk',
    [joined, served],
    { ...diskOf('zk1'), ...before('0x10000000d') },
    'disk zk1 0x10000000c',
  ],
  [
    'another disk than that with older logs',
    [joined, served],
    diskOf('zk2'),
    'disk zk2 0x300000005, without zk1',
  ],
  ['a moment', [early, served], { ...best, ...before('0x200000003') }, 'disk zk2 0x200000002'],
  [
    'a moment beside a disk with older logs',
    [served, joined],
    { ...diskOf('zk1'), ...before('0x200000003') },
    'disk zk1 0x200000002, without zk2',
  ],
  [
    'a moment while a quorum serves',
    [lost, leading],
    { ...best, ...before('0x100000003') },
    'disk zk2 0x100000002',
  ],
  ['a moment while two quorums serve', [leading, leading], { ...best, ...before('0x100000003') }, 'refused'],
])('the operator names %s', async (_, hosts, source, expected) => {
  expect(await choice(hosts, source)).toBe(expected);
});

const purged = without(standalone, 'snapshot.0', 'snapshot.55', 'snapshot.99', 'log.1', 'log.5c');

test.each<[string, Files, Survivor, string]>([
  [
    'a follower if the leader has purged it',
    purged,
    { files: standalone, mode: 'follower' },
    'disk zk2 0x5f',
  ],
  ['no stopped member', purged, { files: standalone }, 'refused'],
  ['the leader if it has it', standalone, { files: standalone, mode: 'follower' }, 'disk zk1 0x5f'],
])('a moment comes from %s', async (_, files, other, expected) => {
  expect(await choice([{ files, mode: 'leader' }, other], { ...best, ...before('0x60') })).toBe(expected);
});

test('a moment comes from whole files, if a member has them', async () => {
  const hosts = [
    { files: withGap, mode: 'leader' },
    { files: standalone, mode: 'follower' },
  ] as const;
  const source = { ...best, ...before('0x150') };
  expect(await choice(hosts, source)).toBe('disk zk2 0x14f');
  expect(await choice(hosts.slice(0, 1), source)).toBe('refused');
});

test.each([
  ['the first member without a doubt', 'zk1', standalone, 'disk zk2 0x14f'],
  ['whole files with a doubt before damaged ones', 'zk2', withGap, 'disk zk2 0x14f'],
])('a moment comes from %s', async (_, doubted, files, expected) => {
  const { truncateDisk } = cuts;
  const spy = vi.spyOn(cuts, 'truncateDisk').mockImplementation(async (disk, ...rest) => ({
    ...(await truncateDisk(disk, ...rest)),
    doubt: disk.name === doubted ? 'Other logs can show a better place.' : null,
  }));
  onTestFinished(() => spy.mockRestore());
  const hosts = [
    { files, mode: 'leader' },
    { files: standalone, mode: 'follower' },
  ] as const;
  expect(await choice(hosts, { ...best, ...before('0x150') })).toBe(expected);
});

test('an observer is no part of the quorum of whole disks that makes missing logs harmless', async () => {
  expect(await choice([standalone, withoutLogs, {}, standalone])).toBe('refused');
});

const holding = (...backups: (Files | null)[]) => backups.map((r1) => ({ files: {}, backups: { r1 } }));

test.each<[string, (Files | null)[], WantedSource, string]>([
  ['the best one', [early, lost, null], backupOf(), 'backup zk2 0x10000000c, and names an unread one'],
  ['the named one', [early, lost], backupOf('zk1'), 'backup zk1 0x100000007'],
  ['none of two histories', [lost, anew], backupOf(), 'refused'],
  ['no moment of two histories', [lost, anew], { ...backupOf(), ...before('0x100000003') }, 'refused'],
  ['none that is not read', [null], backupOf(), 'refused'],
  ['none of another run', [early], { ...backupOf(), run: 'r2' }, 'refused'],
  [
    'a moment from another one of the same epoch',
    [purged, standalone],
    { ...backupOf(), ...before('0x60') },
    'backup zk2 0x5f',
  ],
  [
    'no moment from one of another epoch',
    [{ ...purged, currentEpoch: '2' }, standalone],
    { ...backupOf(), ...before('0x60') },
    'refused',
  ],
])('of the backups of a run, a recovery takes %s', async (_, backups, source, expected) => {
  expect(await choice(holding(...backups), source)).toBe(expected);
});

test('--allow-damaged-source takes the data up to the damage', async () => {
  expect(await choice([withGap], best, ['--allow-damaged-source'])).toBe('best-disk zk1 0xeb');
});

const folder = (path: string) => ({ kind: 'folder', path }) as const;

test('a folder is taken if it is whole, and the servers can load it', async () => {
  expect(await choice([{}], folder(mixedTreeFolder))).toBe('folder 0x197');
  expect(await choice([{}], folder(dataFolderWith(served)), [], '3.4.14')).toBe('refused');
  expect(await choice([served], best, [], '3.4.14')).toBe('best-disk zk1 0x300000005');
  expect(await choice([{}], folder(dataFolderWith(withGap)))).toBe('refused');
  expect(await choice([{}], folder(join(mixedTreeFolder, 'absent')))).toBe('refused');
});

test('a folder whose server had other znodes than its leader is refused', async () => {
  const spy = vi.spyOn(digests, 'compareSnapshotDigest').mockResolvedValue({ kind: 'differ', reason: '' });
  onTestFinished(() => spy.mockRestore());
  expect(await choice([{}], { kind: 'folder', path: dataFolderWith(served) })).toBe('refused');
});
