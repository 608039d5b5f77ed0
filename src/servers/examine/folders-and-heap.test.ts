import { expect, test } from 'vitest';
import { temporaryFindings } from './data-folders.js';
import type { CheckedMember } from './read-server.js';
import { ruleFindings } from './rules.js';
import { heapFindings } from './small-heap.js';

const memberWith = (host: object) =>
  ({
    address: 'zk1',
    host,
    service: { mode: null },
    paths: { data: '/data', log: '/log' },
  }) as unknown as CheckedMember;

test.each([
  [{ logs: 1 }, []],
  [{ logs: 0 }, ['damaged-data']],
  [{ logs: 1, currentEpoch: '' }, ['epoch-files']],
])('a stopped member with a snapshot and %j has the findings %j', (host, codes) => {
  const member = memberWith({ disk: [{ folder: '/data' }], snapshots: 1, ...host });
  expect(ruleFindings([member], []).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['/tmp/zookeeper', ['data-in-tmp']],
  ['/var/lib/zookeeper', []],
])('data in %s have the findings %j', (folder, codes) => {
  expect(temporaryFindings(memberWith({ disk: [{ folder }] })).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['-Xmx256m', ['small-heap']],
  ['-Xmx1g', []],
])('92 MB of data with %s have the findings %j', (option, codes) => {
  expect(
    heapFindings(memberWith({ options: [option], snapshotBytes: 92e6 })).map(({ code }) => code),
  ).toEqual(codes);
});
