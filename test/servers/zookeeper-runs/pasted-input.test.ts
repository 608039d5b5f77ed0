// A replacement on real servers, with hosts and a cluster file as people paste and save them.
// @module-tag sweep

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { replaceList } from '../../../src/cluster-file/yaml-list.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const members = ['zk1.example.net', 'zk2.example.net', 'zk3.example.net'];
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(members, ['zk4.example.net'], null, 300, { idPolicy: 'explicit' });
});

afterAll(() => lab.end());

test('short names, a user and a port replace a member of a file that Windows has saved', async () => {
  const lines = members.map((member, index) => `server.${index + 1}=${member}:2888:3888`);
  const text = replaceList(await readFile(lab.lab.clusterFile, 'utf8'), 'ensemble', lines) ?? '';
  const file = join(lab.home, 'saved.yml');
  await writeFile(file, `\ufeff${text.replaceAll('\n', '\r\n').replaceAll('  ', '\u00a0\u00a0')}`, 'utf16le');
  const change = ['apply', '--cluster', file, '--replace', 'zk2:2181 = admin@zk4:9,\n', '--yes'];

  const killed = await beginKilled(lab.home, { begins: 'run-started' }, change).end;
  expect(killed.signal, killed.out + killed.err).toBe('SIGKILL');
  expect(killed.err).toMatch(/The user in admin@zk4\.example\.net:9 is not used[^]*The port in/);
  const both = await run(lab.home, 'resume', '--gone', 'zk3', '--down', 'zk3.example.net:2181');
  expect([both.status, both.err]).toEqual([2, expect.stringContaining('zk3.example.net is named with both')]);
  const resumed = await run(lab.home, 'resume', '-o', 'json');
  expect(resumed.status, resumed.err).toBe(0);
  expect(reportSchema.parse(JSON.parse(resumed.out))).toMatchObject({
    status: 'finished',
    verifiedWrites: { lost: 0 },
  });

  const status = await run(lab.home, 'status', '--cluster', file);
  expect(status.status, status.out + status.err).toBe(0);
  expect(await readFile(file, 'utf8')).toContain('{ id: 2, address: "zk4.example.net" }');
});
