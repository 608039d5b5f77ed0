// An ensemble that allows no four-letter word: from `init` to a replaced member. ZooKeeper answers `srvr` in any case.
// @module-tag long

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { dialAddress } from '../../../src/servers/host/cluster-spec.js';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { zooCfgOf } from '../../support/zookeeper/observer.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const newMember = '10.0.0.4';
let lab: TestLab;

afterEach(() => lab.end());

/** Restarts the members without commands. `adminPort` null: without an admin server. */
async function allowNothing(adminPort: number | null): Promise<void> {
  const { cluster, directory } = lab.lab;
  await Promise.all(members.map((address) => orderServer(directory, 'kill', address)));
  for (const address of members) {
    const path = zooCfgOf(lab.lab, address);
    const admin =
      adminPort === null
        ? 'admin.enableServer=false'
        : `admin.serverPort=${adminPort}\nadmin.serverAddress=${dialAddress(cluster, address)}`;
    const text = (await readFile(path, 'utf8'))
      .replace(/^4lw.*$/m, '4lw.commands.whitelist=')
      .replace(/^admin.*$/m, admin);
    await writeFile(path, text);
  }
  // A new member would get these settings of the cluster file.
  const text = await readFile(lab.lab.clusterFile, 'utf8');
  await writeFile(lab.lab.clusterFile, text.replace(/^ *(?:4lw|admin).*\n/gm, ''));
  await Promise.all(members.map((address) => orderServer(directory, 'start', address)));
  expect(await waitServing(cluster, members)).toEqual([]);
}

test.each(
  cases(
    [
      { version: '3.9', adminPort: null },
      { version: '3.8', adminPort: 18_080 },
    ],
    [
      { version: '3.8', adminPort: null },
      { version: '3.4.14', adminPort: null },
    ],
  ),
)('$version, admin server at $adminPort: a member is replaced, and missing checks are named', async (one) => {
  lab = await testLab(members, [newMember], one.version, 300, { idPolicy: 'explicit' });
  await allowNothing(one.adminPort);
  const isComplete = one.adminPort !== null;
  const cluster = ['--cluster', lab.lab.clusterFile];
  const addresses = members.map((address) => dialAddress(lab.lab.cluster, address));
  const found = await run(lab.home, 'init', ...addresses, '--output-file', join(lab.home, 'found.yaml'));
  expect(found.status, found.err).toBe(0);
  expect(found.out).toContain('The ensemble tolerates 1 failure');
  const replace = ['--replace', `10.0.0.2=${newMember}`];
  for (const command of [['status'], ['plan', ...replace]]) {
    const seen = await run(lab.home, ...command, ...cluster);
    expect(seen.status, seen.err).toBe(0);
    expect(seen.out.includes('Fewer checks'), seen.out).toBe(!isComplete);
  }
  // On 3.4, the plan has an outage if the outgoing member happens to lead.
  const consent = ['--yes', ...(one.version === '3.4.14' ? ['--confirm', 'test'] : [])];
  const end = await run(lab.home, 'apply', ...cluster, ...replace, ...consent, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  expect(end.err.includes('Fewer checks'), end.err).toBe(!isComplete);
});
