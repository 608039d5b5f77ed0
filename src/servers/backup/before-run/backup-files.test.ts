import { expect, test } from 'vitest';
import { filesToKeep, lackOfSpace, largerSnapshot, roomFor } from './backup-files.js';

test.each([
  [
    'the verified snapshot, and the logs since it',
    'snapshot.0 snapshot.9 snapshot.10 log.1 log.8 log.a log.11',
    'snapshot.9',
    'snapshot.9 log.8 log.a log.11',
  ],
  [
    'the log that begins with the zxid of the snapshot',
    'snapshot.5 log.1 log.5',
    'snapshot.5',
    'snapshot.5 log.5',
  ],
  [
    'compressed snapshots, and no other file',
    'snapshot.5.gz log.1 currentEpoch log.x',
    'snapshot.5.gz',
    'snapshot.5.gz log.1',
  ],
  [
    'all files if no snapshot was verified',
    'snapshot.0 snapshot.5 snapshot.9 log.1 log.5',
    null,
    'snapshot.9 snapshot.5 snapshot.0 log.1 log.5',
  ],
  ['all logs without a snapshot', 'log.1 log.5', null, 'log.1 log.5'],
  ['nothing of an empty server', 'acceptedEpoch', null, ''],
])('a backup has %s', (_, files, verified, kept) => {
  const named = files.split(' ').map((name) => ({ name, bytes: 1, disk: '1' }));
  expect(
    filesToKeep(named, verified)
      .map(({ name }) => name)
      .join(' '),
  ).toBe(kept);
});

test.each([
  [20, 60, null],
  [19, 60, '/data has'],
  [20, 59, '/log has'],
])('with %i and %i bytes free for copies of 10 and 30, the lack is %s', (data, log, lack) => {
  const files = [
    { name: 'snapshot.5', bytes: 10, disk: '1' },
    { name: 'log.1', bytes: 30, disk: '2' },
  ];
  const free = [
    { device: '1', freeBytes: data, totalBytes: 99, folder: '/data' },
    { device: '2', freeBytes: log, totalBytes: 99, folder: '/log' },
  ];
  expect(lackOfSpace(files, free)?.slice(0, lack?.length) ?? null).toBe(lack);
});

test.each([
  [35, { kind: 'enough', obsolete: [] }],
  [34, { kind: 'enough', obsolete: ['a'] }],
  [24, { kind: 'enough', obsolete: ['a', 'b'] }],
  [14, { kind: 'lacking' }],
])('with %i bytes free for a copy of 20, earlier backups make room: %j', (bytes, room) => {
  const earlier = [
    { name: 'b', bytes: 10, disk: '1' },
    { name: 'b', bytes: 99, disk: '2' },
    { name: 'a', bytes: 10, disk: '1' },
    { name: 'this-run', bytes: 5, disk: '1' },
  ];
  const files = [{ name: 'snapshot.5', bytes: 20, disk: '1' }];
  expect(
    roomFor('this-run', files, [{ device: '1', freeBytes: bytes, totalBytes: 99, folder: '/data' }], earlier),
  ).toMatchObject(room);
});

test('a run does not name its own backup as obsolete, also if the clock has gone back', () => {
  const earlier = ['a', 'b'].map((name) => ({ name, bytes: 10, disk: '1' }));
  const free = [{ device: '1', freeBytes: 0, totalBytes: 99, folder: '/data' }];
  expect(roomFor('a', [{ name: 'snapshot.5', bytes: 10, disk: '1' }], free, earlier)).toEqual({
    kind: 'enough',
    obsolete: ['b'],
  });
});

test('a backup leaves room for the largest snapshot, also if it copies a smaller one', () => {
  const [large, small] = [50, 10].map((bytes, index) => ({
    name: `snapshot.${index + 1}`,
    bytes,
    disk: '1',
  }));
  const copied = [small ?? expect.fail()];
  const larger = largerSnapshot([large ?? expect.fail(), ...copied], copied);
  const lackWith = (freeBytes: number) =>
    lackOfSpace(copied, [{ device: '1', freeBytes, totalBytes: 99, folder: '/data' }], larger);
  expect([lackWith(59), lackWith(60)]).toEqual([expect.stringContaining('/data has'), null]);
});
