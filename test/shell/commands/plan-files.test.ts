// `apply` proves a plan file before the first step, whatever the file claims. This needs no server.

import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Plan, Stage, Step } from '../../../src/planner/plan.js';
import { type CommandEnd, run } from '../../support/commands/command.js';

const exampleCluster = fileURLToPath(new URL('../../../examples/succession.yaml', import.meta.url));
const members = ['--current', '127.93.0.11,127.93.0.12,127.93.0.13', '--zookeeper', '3.8.0'];
let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-plan-files-'));
  const text = await readFile(exampleCluster, 'utf8');
  const local = text.replace('transport: ssh', 'transport: local').replaceAll('10.0.0.', '127.93.0.');
  await writeFile(join(home, 'cluster.yaml'), local.replace('idPolicy: explicit', 'idPolicy: sorted'));
});

afterAll(async () => {
  await rm(home, { recursive: true });
});

/** Applies an edited plan with `--yes`. */
async function applyEdited(change: readonly string[], edit: (plan: Plan) => Plan): Promise<CommandEnd> {
  const made = await run(home, 'plan', ...members, ...change, '-o', 'json');
  const file = join(home, 'plan.json');
  await writeFile(file, JSON.stringify(edit(JSON.parse(made.out) as Plan)));
  return run(home, 'apply', file, '--cluster', join(home, 'cluster.yaml'), '--yes');
}

function withSteps(plan: Plan, edit: (steps: readonly Step[]) => readonly Step[]): Plan {
  return { ...plan, stages: plan.stages.map((stage): Stage => ({ ...stage, steps: edit(stage.steps) })) };
}

test('a plan that breaks a rule does not start, although the file says that it is safe', async () => {
  const end = await applyEdited(['--replace', '127.93.0.13=127.93.0.14'], (plan) =>
    withSteps(plan, (steps) => steps.filter((step) => step.kind !== 'fence')),
  );
  expect(end.err).toMatch(/error shared-id/);
  expect(end.status).toBe(3);
});

test('a plan that was proved for 0 faults needs the name of the cluster', async () => {
  const end = await applyEdited(['--replace', '127.93.0.13=127.93.0.14'], (plan) => ({
    ...plan,
    proof: { ...plan.proof, faults: 0 },
  }));
  expect(end.err).toMatch(/proved for 0 faults/);
  expect(end.status).toBe(2);
});

test('a plan that lets the run stop every server needs the name of the cluster, whatever its steps are', async () => {
  const end = await applyEdited(['--replace', '127.93.0.13=127.93.0.14'], (plan) => ({
    ...plan,
    consents: { ...plan.consents, allowOutage: true },
    stages: plan.stages.map((stage) => ({ ...stage, fullStop: true })),
  }));
  expect(end.err).toMatch(/--confirm search-zookeeper/);
  expect(end.status).toBe(2);
});

test('a plan with free ids is refused where ids follow the sorted addresses', async () => {
  const free = ['--platform', 'zookeeper', '--replace', '127.93.0.11=127.93.0.14'];
  const end = await applyEdited(free, (plan) => plan);
  expect(end.err).toMatch(/stage 1 .*ids.*sorted/i);
  expect(end.status).toBe(5);
});

test('escape sequences in a plan do not reach the terminal of `rehearse --simulate`', async () => {
  const made = await run(home, 'plan', ...members, '--replace', '127.93.0.13=127.93.0.14', '-o', 'json');
  const plan = JSON.parse(made.out) as Plan;
  const file = join(home, 'hostile.json');
  const hostile = { ...plan, createdBy: '\u009B2J\u202E' };
  await writeFile(file, JSON.stringify(hostile));
  expect(await run(home, 'rehearse', file, '--simulate')).toMatchObject({ status: 0 });
  const folder = (await readdir(join(home, 'runs'))).find((name) => name.startsWith('sim-')) ?? '';
  const kept = await readFile(join(home, 'runs', folder, 'plan.json'), 'utf8');
  expect(kept).toMatch(/^[\n\P{C}]*$/u);
  expect(JSON.parse(kept)).toMatchObject({ createdBy: hostile.createdBy });
});
