// The restore steps of a report, on servers that change their own list. Such a list has the epoch in its version, and servers accept
// only a list with a higher version. So if a restore lowered the epoch, no later change of the members would succeed.
// @module-tag long

import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { hostView } from '../../../src/platforms/zookeeper/observe/host-view.js';
import { run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

const execute = promisify(execFile);

test('members can be replaced after an older backup was restored', async () => {
  const { home, lab, end } = await testLab(
    ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
    ['10.0.0.4', '10.0.0.5'],
    '3.9.5',
    500,
    { reconfig: true, idPolicy: 'explicit' },
  );
  onTestFinished(end);
  const dataOf = (address: string) => hostView(lab.cluster, address)?.dataDirectory ?? '';
  const epochOf = (address: string) =>
    Number(readFileSync(join(dataOf(address), 'version-2/currentEpoch'), 'utf8'));
  const apply = async (...change: readonly string[]) => {
    const applied = await run(home, 'apply', '--cluster', lab.clusterFile, '--yes', ...change);
    expect(applied.status, applied.err).toBe(0);
  };

  await apply('--restart');
  const report = (await run(home, 'show', '-o', 'markdown')).out;
  const [pack = '', unpack = ''] = [...report.matchAll(/^```\n([^]*?)^```/gm)].map(([, text = '']) =>
    text.replaceAll('/tmp/zookeeper-', `${home}/zookeeper-`),
  );
  await apply('--restart', '--no-backup');
  await apply('--replace', '10.0.0.3=10.0.0.4', '--no-backup');
  // As in the backups of every release.
  expect(
    readdirSync(join(dataOf('10.0.0.1'), 'succession-backup'), { recursive: true }).join(),
  ).not.toContain('Epoch');

  const members = ['10.0.0.1', '10.0.0.2', '10.0.0.4'];
  const before = Math.max(...members.map(epochOf));
  for (const member of members) await orderServer(lab.directory, 'kill', member);
  await execute('sh', ['-c', pack]);
  for (const member of members)
    await execute('sh', ['-c', unpack.replaceAll(dataOf('10.0.0.1'), dataOf(member))]);
  for (const member of members) await orderServer(lab.directory, 'start', member);
  expect(await waitServing(lab.cluster, members)).toEqual([]);
  expect.soft(Math.min(...members.map(epochOf))).toBeGreaterThan(before);
  await apply('--replace', '10.0.0.2=10.0.0.5');
});
