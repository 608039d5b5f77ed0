import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labPaths } from '../../../../src/lab/processes/lab-files.js';
import { planSchema } from '../../../../src/planner/plan.js';
import { replayCounterexample } from '../../../../src/operations/replay.js';
import { removeLab } from '../../../../src/operations/rehearsal/rehearsal-lab.js';

test('a lab that cannot be removed is a warning, so the result of its run is not lost', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'succession-damaged-lab-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(labPaths(directory).daemon, '{');
  const warnings: string[] = [];
  await removeLab({ warn: (...lines) => warnings.push(...lines) }, directory);
  expect(warnings).toEqual([expect.stringContaining(`${directory} was not removed`)]);
});

test('the replay of a plan file refuses an address that leads out of the folder of the lab', async () => {
  const home = mkdtempSync(join(tmpdir(), 'succession-replay-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const example = readFileSync(
    join(import.meta.dirname, '../../../../examples/hold-back-too-early.json'),
    'utf8',
  );
  const { from } = planSchema.parse(JSON.parse(example));
  const plan = join(home, 'plan.json');
  writeFileSync(plan, example.replaceAll(`"${from[0]?.address}"`, '"../../../outside"'));
  const outcome = await replayCounterexample({ home, plan, tickMs: 300 }, {});
  expect(existsSync(join(home, 'outside'))).toBe(false);
  expect(JSON.stringify(outcome)).toContain('../../../outside');
});
