import { cp, link, mkdir, mkdtemp, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { listRuns, markOriginal, newRunName, readMark, runFolder, simulationName } from './run-folder.js';

let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-runs-'));
});

afterAll(() => rm(home, { recursive: true }));

/** Only simulations have a plan in their folder. */
async function writePlan(under: string, run: string, atMs: number): Promise<void> {
  const { plan } = runFolder(under, run);
  await writeFile(plan, '{}');
  await utimes(plan, atMs / 1000, atMs / 1000);
}

test('runs are listed oldest first, simulations by the time of their plan', async () => {
  const [first, second] = [newRunName(Date.UTC(2026, 5, 1)), newRunName(Date.UTC(2026, 5, 3))];
  const between = simulationName(7, 'abcdef0123456789');
  for (const name of [second, between, first]) await mkdir(join(home, 'runs', name), { recursive: true });
  await writePlan(home, between, Date.UTC(2026, 5, 2));
  expect(await listRuns(home)).toEqual([first, between, second]);
  expect(between).toBe('sim-7-abcdef01');
});

test('a simulation comes before a run on real servers of the same second', async () => {
  const other = await mkdtemp(join(tmpdir(), 'succession-runs-'));
  const at = Date.UTC(2026, 5, 2);
  const [simulated, real] = [simulationName(7, 'abcdef0123456789'), newRunName(at)];
  for (const name of [real, simulated]) await mkdir(join(other, 'runs', name), { recursive: true });
  await writePlan(other, simulated, at);
  expect(await listRuns(other)).toEqual([simulated, real]);
  await rm(other, { recursive: true });
});

test('without a folder there are no runs', async () => {
  expect(await listRuns(join(home, 'nowhere'))).toEqual([]);
});

test('a moved folder is the original; a copy is not, even with hard links', async () => {
  const own = await mkdtemp(join(tmpdir(), 'succession-original-'));
  onTestFinished(() => rm(own, { recursive: true }));
  const [original, copy, linked, moved] = ['a', 'b', 'c', 'd'].map((run) => runFolder(own, run));
  if (!original || !copy || !linked || !moved) throw new Error('four folders');
  await mkdir(original.path, { recursive: true });
  expect(await readMark(original)).toBe('none');
  await markOriginal(original);
  await cp(original.path, copy.path, { recursive: true });
  await mkdir(linked.path);
  await link(original.origin, linked.origin);
  expect(await readMark(original)).toBe('own');
  expect(await readMark(copy)).toBe('copied');
  expect(await readMark(linked)).toBe('copied');
  await rename(original.path, moved.path);
  expect(await readMark(moved)).toBe('own');
});
