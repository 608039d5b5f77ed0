import { appendFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { measureLedger } from '../../../test/support/measure-ledger.js';
import { countVerifiedWrites } from '../../clients/write-probe/count-writes.js';
import { openLedger } from '../../clients/write-probe/ledger.js';
import { steadyWrites } from '../../../test/support/run-model/long-run.js';
import { ledgerTail } from './ledger-tail.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-tail-'));
});
afterEach(() => rm(folder, { recursive: true }));

const write = (at: number, number: number): string =>
  `${JSON.stringify({ kind: 'acknowledged', at, client: 0, number, via: '10.0.0.1', czxid: '0x1' })}\n`;

test('a tail counts every write once, however the file grows, in a bounded number of slices', async () => {
  const file = join(folder, 'ledger.jsonl');
  const tail = ledgerTail(file);
  expect(await tail.follow()).toBe(false);
  const lines = Array.from({ length: 5000 }, (_, number) => write(1000 + number * 100, number));
  await writeFile(
    file,
    `{"kind":"start","at":900,"root":"/s","incarnation":"1"}\n${lines.slice(0, 2000).join('')}`,
  );
  const half = lines[2000]?.slice(0, 20) ?? '';
  await appendFile(file, half);
  expect(await tail.follow()).toBe(true);
  await appendFile(file, `${lines[2000]?.slice(20) ?? ''}${lines.slice(2001).join('')}`);
  await appendFile(file, write(520_000, 5000));
  await tail.follow();
  const { total, samples, recent } = tail.read();
  expect(recent.untilMs).toBe(521_000);
  // Ten writes in second 500, none until 520.
  expect(recent.acknowledged.slice(-21)).toEqual([10, ...Array.from({ length: 19 }, () => 0), 1]);
  expect(total.acknowledged).toBe(5001);
  expect(samples?.acknowledged.length).toBeLessThanOrEqual(240);
  expect(samples?.bucketMs).toBe(4000);
  const measured = await measureLedger(file, { fromMs: 0, toMs: Number.POSITIVE_INFINITY });
  expect(samples?.gaps).toEqual(measured.gaps);
  expect(total.unavailableMs).toBe(measured.unavailableMs);
});

test('a tail shows the same after verified writes have become counts', async () => {
  const file = join(folder, 'ledger.jsonl');
  const [ledger, tail] = [await openLedger(file), ledgerTail(file)];
  for (const entry of steadyWrites(11_000, 1000, ['a'])) ledger.append(entry);
  await ledger.flush();
  await tail.follow();
  const before = tail.read();
  await countVerifiedWrites(file, ledger, before.recent.untilMs);
  await ledger.close();
  expect(await tail.follow()).toBe(true);
  expect(tail.read()).toEqual(before);
});
