import { expect, test } from 'vitest';
import { findingsIn } from '../../../engine/contract/verdict.js';
import { hostRemedy } from '../host-remedy.js';
import { temporaryFindings } from './data-folders.js';
import type { CheckedMember } from '../../member/read-server.js';
import { ruleVerdicts } from '../rules.js';
import { heapFindings } from './small-heap.js';

const memberWith = (host: object) =>
  ({
    address: 'zk1',
    host: { error: [], listens: [], ...host },
    remedy: hostRemedy,
    settings: new Map(),
    ports: {},
    service: { address: 'zk1', mode: null },
    paths: { data: '/data', log: '/log' },
  }) as unknown as CheckedMember;

test.each([
  [{ logs: 1 }, []],
  [{ logs: 0 }, ['damaged-data']],
  [{ logs: 1, currentEpoch: '' }, ['epoch-files']],
])('a stopped member with a snapshot and %j has the findings %j', (host, codes) => {
  const member = memberWith({ disk: [{ folder: '/data' }], snapshots: 1, ...host });
  const verdicts = ruleVerdicts([{ service: member.service, reading: { ...member, kind: 'known' } }], []);
  expect(
    findingsIn(verdicts)
      .filter(({ effect }) => effect !== 'cause')
      .map(({ code }) => code),
  ).toEqual(codes);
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

test.each([
  ['-Xmx16m', ['small-heap']],
  ['-Xmx256m', []],
])('19 MB of data with %s for the next start have the findings %j', (option, codes) => {
  const member = {
    ...memberWith({ options: ['-Xmx512m'], snapshotBytes: 19e6 }),
    next: { all: ['-Xmx512m', option] },
  };
  expect(heapFindings(member as CheckedMember).map(({ code }) => code)).toEqual(codes);
});
