import { expect, test } from 'vitest';
import { realReplica } from '../../../../../test/support/dcos/real-replica.js';
import { levelDbFiles } from '../../../../../tools/dcos-lab/stand-ins/mesos/leveldb-files.js';
import { replicaStateIn } from './replica-state.js';

const names = [...realReplica().keys()];
const voting = { status: 'VOTING' } as const;
const write = (position: number, value = 'state') => ({
  entry: { position: position - 1, promised: 2, performed: 2, value, learned: true },
});

test('the files of real Mesos show the last write', () => {
  expect(replicaStateIn(realReplica())).toMatchObject({ kind: 'whole', position: 9 });
});

test.each(names)('without %s, or with a changed byte in it, a replica is damaged', (name) => {
  const files = realReplica();
  const damaged: Record<string, unknown> = { kind: 'damaged', reason: expect.stringContaining(name) };
  files.get(name)?.writeUInt8(0xee, 10);
  expect(replicaStateIn(files)).toEqual(damaged);
  files.delete(name);
  expect(replicaStateIn(files)).toEqual(damaged);
});

test('a write can span blocks, and half of one at the end is no damage', () => {
  const files = new Map(levelDbFiles([voting, write(1), write(3, 'x'.repeat(100_000))]));
  expect(replicaStateIn(files)).toEqual({ kind: 'whole', position: 3, proposal: 2 });
  files.set('000003.log', files.get('000003.log')?.subarray(0, 50_000) ?? Buffer.of());
  expect(replicaStateIn(files)).toMatchObject({ kind: 'whole', position: 1 });
});

test.each([
  ['empty', []],
  ['empty', [{ status: 'STARTING' }]],
  ['damaged', [{ status: 'RECOVERING' }, write(5)]],
  ['whole', [voting]],
  ['whole', [voting, write(1), write(21), { position: 22, truncateTo: 21 }]],
  ['incomplete', [voting, write(1), { position: 22, truncateTo: 21 }]],
] as const)('%s: %j', (kind, records) => {
  expect(replicaStateIn(levelDbFiles(records)).kind).toBe(kind);
});
