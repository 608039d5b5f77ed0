// What a soak prints without a terminal, and which function of an operator can end it.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { runFolder } from '../../engine/journal/run-folder.js';
import { soakRequestId } from '../../engine/journal/soak-state.js';
import { startRun } from '../../engine/lifecycle/lifecycle.js';
import { approvalChannel } from '../../operations/run/approval-channel.js';
import type { CommandContext } from '../terminal/terminal.js';
import { runDisplay } from './run-display.js';

const trials = trialsFolder();

test('a soak prints the time left every 5 minutes, and no gate line while all is well', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  Object.assign(trial.plan, { soakMs: 660_000 });
  const [ports, request] = trial.session();
  const lines: string[] = [];
  const context = {
    terminal: { now: ports.now, repaints: false },
    say: (...said: string[]) => lines.push(...said),
  };
  const display = runDisplay(context as unknown as CommandContext, ports.writeProbe, () => false);
  const { onRecord, onProgress, onTaskProgress } = display;
  await startRun({ ...ports, onRecord, onProgress, onTaskProgress }, request);
  const soak = lines.slice(lines.findIndex((line) => line.includes('soak until')));
  expect(soak.filter((line) => line.includes('gate:'))).toEqual([]);
  expect(
    soak.flatMap((line) => /(\d+ min \d+ s|[\d.]+ s) left.*succession approve/.exec(line)?.[1] ?? []),
  ).toEqual(['11 min 00 s', expect.stringMatching(/^[56] min/), expect.stringMatching(/^(1 min|5\d)/)]);
});

test('a program that approves everything does not end the soak, unless it has `endSoak`', async () => {
  const home = await mkdtemp(join(tmpdir(), 'succession-soak-'));
  onTestFinished(() => rm(home, { recursive: true }));
  const subject = { kind: 'quiet-time', stage: 1, step: '1.1' } as const;
  const request = { id: soakRequestId, subject, question: '', about: [] };
  const approve = vi.fn(() => true);
  approvalChannel({ operator: { approve }, by: 'ana', warn: () => undefined }, runFolder(home, 'a')).open(
    request,
  );
  const ending = approvalChannel(
    { operator: { approve, endSoak: () => true }, by: 'ana', warn: () => undefined },
    runFolder(home, 'b'),
  );
  ending.open(request);
  await expect.poll(() => ending.poll(soakRequestId)).toMatchObject({ approved: true, by: 'ana' });
  expect(approve).not.toHaveBeenCalled();
});
