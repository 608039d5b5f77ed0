// A master is rebuilt at its address, so the list of masters stays the same. config.yaml has a mapping, from which DC/OS 1.9 and
// 1.10 generate another package at each run.

import { appendFile, copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type BootstrapStandIn, bootstrapStandIn } from '../../../../support/dcos/bootstrap-stand-in.js';
import { testCluster, testTask } from '../../../../support/dcos/task-context.js';
import { addAttributes, attributesOf, hasAttributeTools } from '../../../../support/file-attributes.js';
import { sortedEnsemble } from '../../../../../src/model/ensemble.js';
import { configureTask } from '../../../../../src/platforms/dcos/tasks/configuration/configure.js';

const masters = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
const mapping =
  'dcos_overlay_network: {"vtep_subnet": "44.128.0.0/20", "vtep_mac_oui": "70:B3:D5:00:00:00"}\n';

let standIn: BootstrapStandIn;
/** What the living masters run. The third one has lost its disk. */
let running: string;

beforeEach(async () => {
  standIn = await bootstrapStandIn(masters.map(({ address }) => address));
  await appendFile(standIn.path('genconf/config.yaml'), mapping);
  running = await standIn.generate();
  const config = await readFile(standIn.path('genconf/config.yaml'), 'utf8');
  // On a node, every value is a text.
  const given = config
    .replace(/^master_list:\n(?:- .*\n)*/m, `master_list: '["10.0.0.1", "10.0.0.2", "10.0.0.3"]'\n`)
    .replace(/\{.*\}/, `'$&'`);
  for (const address of ['10.0.0.1', '10.0.0.2'])
    await standIn.runsWith(address, running, masters, { 'etc/user.config.yaml': given });
});

afterEach(() => standIn.end());

async function configure(): Promise<readonly unknown[]> {
  const cluster = { ...testCluster, bootstrap: standIn.folder };
  const task = configureTask(
    { cluster, transport: standIn.transport },
    { number: 1, from: masters, ensemble: masters },
  );
  const { context } = testTask();
  return [await task.perform(context), await task.check(context)];
}

const isDone = [
  expect.objectContaining({ kind: 'done' }),
  expect.objectContaining({
    kind: 'done',
    outputs: {
      configuration: expect.objectContaining({ package: expect.any(String) as unknown }) as unknown,
    },
  }),
];

function installScript(): Promise<string> {
  return readFile(standIn.path('genconf/serve/dcos_install.sh'), 'utf8');
}

test('each run of the generator makes another package', async () => {
  expect(await standIn.generate()).not.toBe(running);
});

test('the served dcos_install.sh is used, without the generator', async () => {
  await rm(standIn.path('genconf/serve/upgrade'), { recursive: true });
  expect(await configure()).toEqual(isDone);
  expect(await installScript()).toContain(running);
  expect(standIn.generations()).toBe(0);
});

test('after another run of the generator, the copy of the former dcos_install.sh is used', async () => {
  await mkdir(standIn.on('10.0.0.9', 'state'), { recursive: true });
  const copy = standIn.on('10.0.0.9', 'state/earlier-1.configure.dcos_install.sh');
  await copyFile(standIn.path('genconf/serve/dcos_install.sh'), copy);
  await standIn.generate();
  expect(await configure()).toEqual(isDone);
  expect(await installScript()).toContain(running);
  expect(standIn.generations()).toBe(0);
});

test('without a copy, the generator makes the scripts, and they install the package of the masters', async () => {
  await standIn.generate();
  expect(await configure()).toEqual(isDone);
  expect(await installScript()).toContain(running);
  expect(standIn.generations()).toBe(1);
});

test.skipIf(!hasAttributeTools).each(['restored from its copy', 'edited'])(
  'dcos_install.sh keeps its access list and its extended attributes when it is %s',
  async (way) => {
    const script = standIn.path('genconf/serve/dcos_install.sh');
    await mkdir(standIn.on('10.0.0.9', 'state'), { recursive: true });
    if (way !== 'edited') await copyFile(script, standIn.on('10.0.0.9', 'state/earlier.dcos_install.sh'));
    await standIn.generate();
    const before = addAttributes(script);
    expect(await configure()).toEqual(isDone);
    expect(await installScript()).toContain(running);
    expect(attributesOf(script)).toBe(before);
  },
);

test('a package with other settings is refused', async () => {
  await writeFile(standIn.path('genconf/ip-detect'), '#!/bin/sh\necho 10.0.0.2\n');
  await standIn.generate();
  expect(await configure()).toEqual([
    expect.objectContaining({ kind: 'failed', reason: expect.stringContaining(running) as unknown }),
    expect.objectContaining({ kind: 'to-do' }),
  ]);
});
