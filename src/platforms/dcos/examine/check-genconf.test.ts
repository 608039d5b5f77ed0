// Stand-in: the hosts are folders of this machine.

import { readFile, writeFile } from 'node:fs/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type BootstrapStandIn, bootstrapStandIn } from '../../../../test/support/dcos/bootstrap-stand-in.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import { preflightOf } from './check-subject.js';
import { checkGenconf } from './check-genconf.js';
import { readBootstrap } from './read-hosts.js';

const masters = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const before = sortedEnsemble(masters);
const after = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.4']);
const plan = {
  from: before,
  down: [],
  stages: [{ number: 1, from: before, ensemble: after, fresh: ['10.0.0.4'] }],
};
const zeros = `dcos-config--setup_${'0'.repeat(40)}`;

let standIn: BootstrapStandIn;

beforeEach(async () => {
  standIn = await bootstrapStandIn(masters);
  for (const address of masters) await standIn.runsWith(address, zeros, before);
});

afterEach(() => standIn.end());

async function seen(
  planned = plan,
): Promise<{ readonly faults: readonly string[]; readonly notes: readonly string[] }> {
  const cluster = { ...testCluster, bootstrap: standIn.folder };
  const hosts = { cluster, transport: standIn.transport };
  const { problems, notes } = await checkGenconf(preflightOf(hosts, planned, testTask().context));
  return { faults: problems.map((fault) => fault.seen), notes };
}

test('a genconf that matches the masters, or has the list of the first stage, has no fault', async () => {
  const { faults, notes } = await seen();
  expect(faults).toEqual([]);
  expect(notes).toEqual([
    expect.stringMatching(/compared .*: 10\.0\.0\.1, 10\.0\.0\.2, 10\.0\.0\.3$/),
    expect.stringMatching(/not compared.*: exhibitor_admin_password$/),
    expect.stringMatching(/version .*generator .*later/),
  ]);
  await writeFile(
    standIn.path('genconf/config.yaml'),
    standIn.config(after.map((member) => member.address)) + 'agent_list: [10.0.0.9]\n',
  );
  expect(await seen()).toMatchObject({
    faults: [],
    notes: expect.arrayContaining([expect.stringMatching(/SSH installer .*: agent_list$/)]) as unknown,
  });
});

test('reports a misspelt key, an unknown address and an unfinished change', async () => {
  const [file, right] = [standIn.path('genconf/config.yaml'), standIn.config(masters)];
  await writeFile(file, right.replace('master_list', 'master list').replace('permissive', 'strict'));
  expect((await seen()).faults).toEqual([
    expect.stringMatching(/config\.yaml:\d+: .*'master list'/),
    expect.stringMatching(/genconf .*: 10\.0\.0\.1: security; 10\.0\.0\.2: s/),
  ]);
  await writeFile(file, right.replace('10.0.0.3', '10.0.0.33'));
  expect((await seen()).faults.join(' | ')).toMatch(/10\.0\.0\.33 [^|]* 10\.0\.0\.3\b/);
  await writeFile(file, right);
  await standIn.runsWith('10.0.0.2', `${zeros.slice(0, -1)}1`, before);
  await writeFile(standIn.path('genconf/ip-detect'), 'echo 10.0.0.9\n');
  expect((await seen()).faults).toEqual([
    expect.stringMatching(/10\.0\.0\.1: ip-detect; 10\.0\.0\.2: ip-detect; 10\.0\.0\.3: ip-detect$/),
    expect.stringContaining(`runs the configuration ${zeros},`),
    expect.stringContaining(`runs the configuration ${zeros.slice(0, -1)}1,`),
    expect.stringContaining(`runs the configuration ${zeros},`),
  ]);
});

test('the scripts are the files that config.yaml names, with any line breaks', async () => {
  const keys = 'ip_detect_filename: /genconf/detect.py\nfault_domain_detect_filename: ./genconf/zone\n';
  const node = await readFile(standIn.on('10.0.0.1', 'opt/mesosphere/etc/user.config.yaml'), 'utf8');
  const active = {
    'etc/user.config.yaml': `${node}${keys}`,
    'bin/detect_ip': '#!/usr/bin/env python3\nprint("10.0.0.1")\n',
    'bin/detect_fault_domain': 'echo zone\n',
  };
  for (const address of masters) await standIn.runsWith(address, zeros, before, active);
  await writeFile(standIn.path('genconf/config.yaml'), `${standIn.config(masters)}${keys}`);
  await writeFile(standIn.path('genconf/detect.py'), active['bin/detect_ip'].replaceAll('\n', '\r\n'));
  await writeFile(standIn.path('genconf/ip-detect'), 'exit 1\n');
  expect((await seen()).faults).toEqual([expect.stringMatching(/: 10\.0\.0\.1: fault-domain-detect; 10/)]);
  await writeFile(standIn.path('genconf/zone'), 'echo zone\n');
  expect((await seen()).faults).toEqual([]);
});

test('bootstrap_url is read without quotes and comments', async () => {
  const [file, text] = [standIn.path('genconf/config.yaml'), standIn.config(masters)];
  await writeFile(file, text.replace(/^bootstrap_url: .*$/m, 'bootstrap_url: "http://b:80"   # nginx'));
  const cluster = { ...testCluster, bootstrap: standIn.folder };
  const { signal } = testTask().context;
  expect(await readBootstrap({ cluster, transport: standIn.transport, signal })).toMatchObject({
    url: 'http://b:80',
    ipDetect: await readFile(standIn.path('genconf/ip-detect'), 'utf8'),
  });
});

test('a generator of another version is a fault; the image name identifies the build of the masters', async () => {
  const tag = `dcos-genconf.${'c'.repeat(18)}-${'b'.repeat(18)}.tar`;
  const [generator, unpacked] = [standIn.path('generate.sh'), standIn.path(tag)];
  await standIn.generatorOf('1.9.11');
  await writeFile(generator, `${await readFile(generator, 'utf8')}# ${tag}\n`);
  await writeFile(unpacked, '');
  expect((await seen()).faults).toEqual([expect.stringMatching(/generator .*1\.9\.11, .*1\.9\.10, /)]);
  const build = { version: '1.9.10', 'dcos-image-commit': 'c'.repeat(40), 'bootstrap-id': 'b'.repeat(40) };
  for (const address of masters)
    await standIn.runsWith(address, zeros, before, { 'etc/dcos-version.json': JSON.stringify(build) });
  expect(await seen()).toMatchObject({
    faults: [],
    notes: expect.arrayContaining([expect.stringContaining('same build')]) as unknown,
  });
});

test('config.yaml may have the masters after the last of several stages', async () => {
  const last = ['10.0.0.1', '10.0.0.25', '10.0.0.4'];
  await writeFile(standIn.path('genconf/config.yaml'), standIn.config(last));
  const second = { number: 2, from: after, ensemble: sortedEnsemble(last), fresh: ['10.0.0.25'] };
  expect((await seen({ ...plan, stages: [...plan.stages, second] })).faults).toEqual([]);
  expect((await seen()).faults).toContainEqual(expect.stringContaining('10.0.0.25 is not a master'));
});
