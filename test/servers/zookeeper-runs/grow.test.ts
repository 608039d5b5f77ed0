// From one server to three, and to another one, where the servers tell their server list neither by `conf` nor by the admin server.
// @module-tag long

import { readFile, writeFile } from 'node:fs/promises';
import { afterEach, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { zooCfgOf } from '../../support/zookeeper/observer.js';

const [first, second, third] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let lab: TestLab;

afterEach(() => lab.end());

/** Restarts the first server, which then loads its snapshot. New members get a copy of its settings. */
async function restartWith(settings: string): Promise<void> {
  const { cluster, directory, clusterFile } = lab.lab;
  await orderServer(directory, 'kill', first);
  const path = zooCfgOf(lab.lab, first);
  await writeFile(
    path,
    `${(await readFile(path, 'utf8')).replace(/^4lw.*\n/m, '').trimEnd()}\n${settings}\n`,
  );
  await writeFile(clusterFile, (await readFile(clusterFile, 'utf8')).replace(/^ *4lw.*\n/m, ''));
  await orderServer(directory, 'start', first);
  expect(await waitServing(cluster, [first])).toEqual([]);
}

test.each(
  cases(
    [
      { version: '3.9.5', standalone: false },
      { version: '3.8', standalone: true },
    ],
    [{ version: '3.5.9', standalone: false }],
  ),
)('$version, standaloneEnabled=$standalone: no write is lost', async ({ version, standalone }) => {
  const ensemble = [{ id: 3, address: first }];
  lab = await testLab([first], [second, third], version, 200, { idPolicy: 'explicit', ensemble });
  await restartWith(`standaloneEnabled=${standalone}\n4lw.commands.whitelist=srvr`);
  for (const target of [`1:${second},2:${third},3:${first}`, `1:${second}`]) {
    const change = ['--cluster', lab.lab.clusterFile, '--target', target];
    const end = await run(lab.home, 'apply', ...change, '--yes', '--confirm', 'test', '-o', 'json');
    expect(end.status, end.err).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  }
});
