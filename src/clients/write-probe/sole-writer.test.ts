import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openLedger } from './ledger.js';

/** A ledger in which the first write probe has started. */
async function startedLedger() {
  const folder = mkdtempSync(join(tmpdir(), 'succession-ledger-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'ledger.jsonl');
  const first = await openLedger(file);
  first.append({ kind: 'start', at: 1, root: '/r', incarnation: 'first' });
  await first.flush();
  return { file, first, times: () => readFileSync(file, 'utf8').match(/(?<="at":)\d/g) };
}

test('a write probe adds nothing to a ledger in which a later one has started', async () => {
  const { file, first, times } = await startedLedger();
  const second = await openLedger(file);
  first.append({ kind: 'alive', at: 2 });
  await first.flush();
  second.append({ kind: 'start', at: 3, root: '/r', incarnation: 'second' });
  await second.flush();
  first.append({ kind: 'alive', at: 4 });
  await expect(first.close()).rejects.toThrow('another process');
  second.append({ kind: 'stop', at: 5 });
  await second.close();
  expect(times()).toEqual(['1', '2', '3', '5']);
});

test('a write probe does not replace a ledger in which a later one has started meanwhile', async () => {
  const { file, first, times } = await startedLedger();
  const replaced = first.replace(file, async function* paused() {
    const second = await openLedger(file);
    second.append({ kind: 'start', at: 2, root: '/r', incarnation: 'second' });
    await second.close();
    yield { kind: 'alive', at: 3 };
  });
  await expect(replaced).rejects.toThrow('another process');
  await first.close();
  expect(times()).toEqual(['1', '2']);
});
