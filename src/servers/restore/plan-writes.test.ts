// The refusals of a restore that come before it asks a server.

import { expect, onTestFinished, test, vi } from 'vitest';
import type { PresentZnode } from './plan-changes.js';
import { planWrites } from './plan-writes.js';
import * as sessions from './restore-session.js';
import type { WantedZnode } from './wanted-znodes.js';

const listOf = (id: string) => [{ permissions: 31, scheme: 'digest', id }];
const fields = { value: Buffer.from('former'), acl: listOf('app:hash'), version: 0, counter: 0 };
const read = { ...fields, kind: 'read', mzxid: 1n, aclVersion: 0, children: 0, isEphemeral: false } as const;
const hidden: PresentZnode = { ...read, value: null, acl: listOf('app:x') };

test.each<[string, string, PresentZnode, number, '--overwrite' | '--allow-low-counters' | null]>([
  ['a value that it could not keep', 'refused', { kind: 'unread' }, 0, '--overwrite'],
  ['a value that it neither reads nor writes', 'goes on', { kind: 'unread' }, 0, null],
  ['a value that could get further readers', 'refused', hidden, 0, '--overwrite'],
  ['a counter that would stay low', 'refused', read, 2 ** 30, null],
  ['a counter that may stay low', 'goes on', read, 2 ** 30, '--allow-low-counters'],
  ['a counter that it can raise', 'goes on', read, 10, '--overwrite'],
])('a restore with %s: %s', async (_, expected, now, counter, option) => {
  const spy = vi.spyOn(sessions, 'throughAnyMember').mockRejectedValue(new Error('goes on'));
  onTestFinished(() => spy.mockRestore());
  const znode: WantedZnode = { ...fields, path: '/a', life: { kind: 'persistent' }, counter, role: 'wanted' };
  const end = await planWrites(
    {} as sessions.ServingEnsemble,
    {
      clusterFile: 'cluster.yaml',
      gone: [],
      replacements: [],
      takesOver: [],
      source: { kind: 'best-disk' },
      overrides: option === '--allow-low-counters' ? [option] : [],
      subtree: { path: '/a', to: '/a', overwrite: option === '--overwrite' },
    },
    { wanted: [znode], present: new Map([['/a', now]]), members: [], version: '3.8.0' },
  ).then(
    ({ kind }) => kind,
    (error: unknown) => (error instanceof Error ? error.message : error),
  );
  expect(end).toBe(expected);
});
