import { expect, test } from 'vitest';
import type { DescribedCopy, HostCopies } from '../servers/storage/copies/host-copies.js';
import { notContained } from '../servers/storage/history/comparison-result.js';
import type { Catalogue, CatalogueScope } from './backup/read-catalogue.js';
import { deletionReview, refuseNewRisks } from './delete-backup.js';

const scope = {
  cluster: { name: 'test' },
  hosts: ['zk1', 'zk2'],
  onFormerHosts: [{ name: 'r3', host: 'zk0' }],
} as unknown as CatalogueScope;

function copy(name: string, changes: Partial<DescribedCopy> = {}): DescribedCopy {
  const stored = { name, kind: 'kept-disk', folders: [], isRestorable: true, givenUp: null } as const;
  const sizes = { createdAt: 1000, bytes: 1, ownBytes: 1 };
  return { ...stored, ...sizes, host: 'zk1', last: null, comparison: { kind: 'contained' }, ...changes };
}

function review(name: string, copies: readonly DescribedCopy[], changes: Partial<Catalogue> = {}) {
  const host = { copies: copies.filter((one) => one.name === name), names: copies.map((one) => one.name) };
  const hosts = [host as unknown as HostCopies];
  return deletionReview(scope, { hosts, unread: [], runs: [], doubts: [], ...changes }, name, '');
}

const problem = (kind: string): Error =>
  expect.objectContaining({ problem: expect.objectContaining({ kind }) as unknown }) as Error;

test('a copy whose writes the ensemble has is no risk', () => {
  expect(review('r1', [copy('r1')]).risks).toEqual([]);
});

test.each(['other-history', 'unconfirmed', 'unknown', 'unread'] as const)(
  '%s on one host is a risk',
  (kind) => {
    const copies = [copy('r1'), copy('r1', { host: 'zk2', comparison: notContained(kind, 'why') })];
    expect(review('r1', copies).risks).toEqual([expect.stringContaining('On zk2,')]);
  },
);

test('a run that can need any copy is a risk', () => {
  expect(review('r1', [copy('r1')], { doubts: ['A run can need it.'] }).risks).toHaveLength(1);
});

test.each(['r2', '', '..', '../version-2', '*', 'r1/'])("the name '%s' is not in the catalogue", (name) => {
  expect(() => review(name, [copy('r1')])).toThrow(problem('bad-input'));
});

test('a name that only a former member can have leads to that host', () => {
  const line = expect.stringContaining('succession backups delete r3 --on zk0') as unknown;
  const lines = expect.arrayContaining([line]) as unknown;
  expect(() => review('r3', [])).toThrow(
    expect.objectContaining({ problem: { kind: 'bad-input', lines } }) as Error,
  );
});

test('a missing name is not the fault of the operator if a host was not read', () => {
  const unread = [{ host: 'zk2', reason: 'no answer' }];
  expect(() => review('r2', [copy('r1')], { unread })).toThrow(problem('not-as-expected'));
});

const runs = [{ run: 'r9', startedAt: 5000, named: ['source'] }];

test.each([copy('r9'), copy('r9.partial'), copy('source'), copy('disk-1', { createdAt: 5000 })])(
  'an unfinished run needs $name',
  (one) => expect(() => review(one.name, [one], { runs })).toThrow('The unfinished run r9 needs'),
);

test.each([copy('r1'), copy('r1.deleted.partial', { createdAt: 6000 })])('it does not need $name', (one) => {
  expect(review(one.name, [one], { runs }).list.backups).toMatchObject([{ neededBy: null }]);
});

test('a plain yes does not cover a risk that has come since the question', () => {
  const safe = review('r1', [copy('r1')]);
  const risky = review('r1', [copy('r1', { comparison: notContained('unread', 'why') })]);
  expect(() => refuseNewRisks(safe, risky)).toThrow(problem('not-as-expected'));
  for (const [shown, now] of [
    [safe, safe],
    [risky, risky],
    [risky, safe],
  ] as const)
    expect(() => refuseNewRisks(shown, now)).not.toThrow();
});
