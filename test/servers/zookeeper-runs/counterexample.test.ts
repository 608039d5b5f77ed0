// A counterexample of the proof happens on real servers. `verify` reports it on the command line.
// @module-tag long

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { replaySchema } from '../../../src/output/plan/replay-document.js';
import { run } from '../../support/commands/command.js';
import { verificationSchema } from '../../../src/planner/verify/verification.js';

const examples = fileURLToPath(new URL('../../../examples', import.meta.url));
let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-counterexample-'));
});

afterAll(async () => {
  await rm(home, { recursive: true, force: true });
});

test('a new member that starts one step too early causes the predicted loss of an acknowledged write on real servers', async () => {
  const file = join(examples, 'hold-back-too-early.json');
  const end = await run(
    home,
    'rehearse',
    file,
    '--counterexample',
    '--zookeeper',
    '3.8',
    '--tick',
    // The elections of the three resumed servers need time, above all on a busy machine.
    '1000',
    '-q',
    '-o',
    'json',
  );
  expect(end.status, `${end.err}${end.out}`).toBe(0);
  expect(replaySchema.parse(JSON.parse(end.out))).toMatchObject({
    acknowledged: 1,
    lost: 1,
    reproduced: true,
  });
});

describe('verify', () => {
  test('exits with 0 for a safe plan and 3 for an unsafe one, and prints the proof as JSON', async () => {
    const safe = await run(home, 'verify', join(examples, 'worked-example.json'), '-o', 'json');
    expect(safe.status, safe.err).toBe(0);
    expect(verificationSchema.parse(JSON.parse(safe.out))).toMatchObject({ verdict: 'safe', findings: [] });
    const unsafe = await run(home, 'verify', join(examples, 'runbook-expansion.json'), '-o', 'json');
    expect(unsafe.status, unsafe.err).toBe(3);
    expect(verificationSchema.parse(JSON.parse(unsafe.out))).toMatchObject({
      verdict: 'unsafe',
      findings: [{ rule: 'shared-id' }, { rule: 'wrong-prediction' }],
    });
  });

  test('exits with 2 for a file that is not a plan, and replays nothing without a counterexample', async () => {
    const file = join(home, 'no-plan.json');
    await writeFile(file, '{"schema": "succession.plan/1"}');
    expect(await run(home, 'verify', file)).toMatchObject({ status: 2, out: '' });
    const replay = await run(home, 'rehearse', join(examples, 'worked-example.json'), '--counterexample');
    expect(replay).toMatchObject({ status: 2, out: '' });
    expect(replay.err).toMatch(/no counterexample/);
  });
});
