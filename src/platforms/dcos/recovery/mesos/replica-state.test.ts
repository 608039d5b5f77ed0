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
  ['whole', [voting, { tombstone: 20 }, write(21)]],
  ['incomplete', [voting, write(1), { tombstone: 20 }]],
  ['incomplete', [voting, write(1), { position: 22, truncateTo: 21 }]],
] as const)('%s: %j', (kind, records) => {
  expect(replicaStateIn(levelDbFiles(records)).kind).toBe(kind);
});

test('a real log whose last record ends in zeros keeps its earlier writes', () => {
  const files = realReplica();
  files.get('000009.log')?.subarray(-10).fill(0);
  expect(replicaStateIn(files)).toMatchObject({ kind: 'whole', position: 9 });
});

const lastWriteAt = levelDbFiles([voting, write(1)]).get('000003.log')?.length ?? 0;

test.each([
  ['all but the checksum', lastWriteAt + 4, Infinity],
  ['the first sector', lastWriteAt, 512],
  ['a sector of the first block', 4096, 8192],
  ['the header of the second block', 32_768, 36_864],
  ['a sector of the last block', 98_816, 99_328],
  ['the second half', 50_000, Infinity],
])('zeros in %s are a torn write, unless another write follows', (_, from, to) => {
  const records = [voting, write(1), write(3, 'x'.repeat(100_000))];
  const [torn, followed] = [levelDbFiles(records), levelDbFiles([...records, write(5)])];
  const end = Math.min(to, torn.get('000003.log')?.length ?? 0);
  for (const files of [torn, followed]) files.get('000003.log')?.fill(0, from, end);
  expect(replicaStateIn(torn)).toMatchObject({ kind: 'whole', position: 1 });
  expect(replicaStateIn(followed).kind).toBe('damaged');
});

test.each<[string, string, (file: Buffer) => unknown]>([
  ['a wrong length that hides later writes', '000009.log', (file) => file.writeUInt16LE(5000, 4)],
  ['foreign bytes', '000009.log', (file) => file.fill('x')],
  ['foreign bytes over several writes', '000009.log', (file) => file.fill('x', 10)],
  ['a torn manifest, which LevelDB refuses', 'MANIFEST-000006', (file) => file.subarray(-10).fill(0)],
])('damaged: %s', (_, name, damage) => {
  const files = realReplica();
  damage(files.get(name) ?? Buffer.of());
  expect(replicaStateIn(files).kind).toBe('damaged');
});
