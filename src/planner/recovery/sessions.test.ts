import { expect, test } from 'vitest';
import type { Disk, RecoverySource } from './recovery.js';
import { sessionChoice } from './sessions.js';

const lastOf = (zxid: string) => ({ last: { zxid, foundIn: 'log', at: 0 }, bytes: 1 }) as const;
const disk = (host: string, zxid: string): Disk => ({ kind: 'data', host, epoch: 1, ...lastOf(zxid) });
const current = { kind: 'best-disk', host: 'zk1', ...lastOf('0x100000005') } as const;
const named = { ...current, kind: 'disk' } as const;
const damage = { kind: 'short', reason: '', newest: '0x100000009' } as const;
const leading = (host: string) => [{ host, zxid: null, nodeCount: null }];

function choiceFor(source: RecoverySource, changes = {}, options = {}) {
  const recovery = { source, disks: [disk('zk1', '0x100000005'), disk('zk2', '0x100000004')], leaders: [] };
  return sessionChoice({ ...recovery, ...changes }, { asked: undefined, hasRival: false, ...options }).kind;
}

test.each([
  ['a file', choiceFor({ ...current, kind: 'file', path: '/f' })],
  ['a folder', choiceFor({ ...current, kind: 'folder', path: '/f' })],
  ['a backup', choiceFor({ ...current, kind: 'backup', run: 'r' })],
  ['an earlier moment', choiceFor({ ...named, before: '0x100000006' })],
  ['a damaged disk', choiceFor({ ...current, integrity: { kind: 'damaged', digest: null, damage } })],
  ['a disk that lags', choiceFor(named, { disks: [disk('zk2', '0x100000006')] })],
  [
    'beside a broken newer disk',
    choiceFor(current, { disks: [{ kind: 'unusable', host: 'zk2', reason: '', newest: '0x100000006' }] }),
  ],
  ['beside another history', choiceFor(named, {}, { hasRival: true })],
  ['beside a serving leader', choiceFor(named, { leaders: leading('zk2') })],
  ['on request', choiceFor(current, {}, { asked: 'end' })],
])('sessions end: %s', (_, kind) => expect(kind).toBe('end'));

test.each([
  ['the best disk', choiceFor(current)],
  ['a named disk that is the newest', choiceFor(named)],
  ['the disk of the serving leader', choiceFor(named, { leaders: leading('zk1') })],
  ['on request', choiceFor({ ...current, kind: 'file', path: '/f' }, {}, { asked: 'keep' })],
])('sessions stay: %s', (_, kind) => expect(kind).toBe('keep'));
