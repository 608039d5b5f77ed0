import { expect, test } from 'vitest';
import { hostRemedy } from '../host-remedy.js';
import { spaceFindings } from './disk-full.js';
import type { CheckedMember } from '../../member/read-server.js';

const MB = 1024 ** 2;

function found(
  free: readonly (readonly [device: string, mb: number])[],
  settings: Record<string, string> = {},
) {
  const disk = free.map(([device, mb]) => ({
    device,
    folder: `/${device}`,
    freeBytes: mb * MB,
    totalBytes: 78 * MB,
    freeInodes: 99,
  }));
  const host = { disk, snapshotBytes: 9 * MB, backups: ['/a/succession-backup'] };
  const member = { address: 'zk1', host, settings: new Map(Object.entries(settings)) };
  return spaceFindings({ ...member, remedy: hostRemedy } as unknown as CheckedMember);
}

test('the next log takes one block of preAllocSize', () => {
  const disk = [
    ['a', 61],
    ['a', 61],
  ] as const;
  expect(found(disk, { preAllocSize: '256' })).toEqual([]);
  expect(found(disk)).toMatchObject([
    { code: 'disk-full', remedy: expect.stringContaining('/a/succession-backup') as string },
  ]);
});

test('each disk needs room only for what goes there', () => {
  expect(
    found([
      ['a', 10],
      ['b', 65],
    ]),
  ).toEqual([]);
  expect(
    found([
      ['a', 70],
      ['b', 63],
    ]),
  ).toMatchObject([{ seen: expect.stringMatching(/^\/b has/) as string }]);
});
