// Inputs that once had a wrong result, and that need no server. Their list: `test/fixtures/failed-inputs/README.md`.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run } from '../../support/commands/command.js';
import { inputPath } from '../../support/failed-inputs.js';

const aliasFile = inputPath('cluster-file-alias', 'succession.yaml');
let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-failed-inputs-'));
});

afterAll(() => rm(home, { recursive: true }));

test('cluster-file-alias: the message names the line, and has no stack trace', async () => {
  const end = await run(home, 'status', '--cluster', aliasFile);
  expect(end).toMatchObject({ status: 2, out: '' });
  expect(end.err.split('\n')[0]).toMatch(/succession\.yaml:2: .*nowhere/);
  expect(end.err).not.toMatch(/^\s+at /m);
});

test('incomplete-plan: verify names the members that keep the old server list', async () => {
  const end = await run(home, 'verify', inputPath('incomplete-plan', 'plan.json'));
  expect(end.status, end.err).toBe(3);
  expect(end.out).toMatch(/incomplete-stage: .*old server list: a and c\./);
});

test.each([
  ['tolerances-set-to-0', 'sorted', 2, /step 1\.2: failureTolerance .*-1, .*0[^]*--confirm lab\b/],
  ['verdict-unsafe', 'explicit', 3, /incomplete-stage/],
])('unsafe-plan: %s does not start', async (plan, idPolicy, status, message) => {
  const text = (await readFile(aliasFile, 'utf8'))
    .replace('*nowhere', 'lab')
    .replace('idPolicy: sorted', `idPolicy: ${idPolicy}`)
    .replace(
      /^hosts:$/m,
      '$&\n  - { address: 10.0.0.5, standIn: 127.155.0.5, directory: /srv/zookeeper/10.0.0.5 }',
    );
  const cluster = join(home, `${plan}.yaml`);
  await writeFile(cluster, text);
  const file = inputPath('unsafe-plan', `${plan}.json`);
  const end = await run(home, 'apply', file, '--cluster', cluster, '--yes');
  expect(end.status, end.err).toBe(status);
  expect(end.err).toMatch(message);
});
