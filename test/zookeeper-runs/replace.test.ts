// The main job on real servers by the command line: two of three members are replaced while clients write.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { serverReach } from '../../src/clients/zookeeper/access.js';
import { withConnection } from '../../src/clients/zookeeper/connection.js';
import { clientReach } from '../../src/platforms/zookeeper/host/host-view.js';
import { statusSchema } from '../../src/output/status/status-schema.js';
import { reportSchema } from '../../src/output/report/report.js';
import { run } from '../support/commands/command.js';
import { type TestLab, testLab } from '../support/zookeeper/lab.js';

let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25', '10.0.0.33']);
});

afterAll(() => lab.end());

test('plan, apply and status: the new members serve, and no write is lost', async () => {
  const apply = await lab.plan('--replace', '10.0.0.2=10.0.0.25', '--replace', '10.0.0.3=10.0.0.33');
  // A client of this process, which does not connect again. It is the only client, so the run must be told to go on.
  const member = serverReach(clientReach(lab.lab.cluster), '10.0.0.2');
  const end = await withConnection(member, () => run(lab.home, ...apply, '--ignore', 'checks', '-o', 'json'));
  expect(end.status, end.err).toBe(0);
  expect(end.err).toMatch(/connected to 10\.0\.0\.2: 127\.0\.0\.1\. Change\s+their connection strings/);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(100);
  const clients = [{ address: '127.0.0.1', connections: 1 }];
  expect(report.tasks.find(({ id }) => id === 'end.clients')?.outputs.formerClients).toEqual([
    { member: '10.0.0.2', clients, connections: 1, lost: ['127.0.0.1'] },
    { member: '10.0.0.3', clients: [], connections: 0, lost: [] },
  ]);
  const status = await run(lab.home, 'status', '--cluster', lab.lab.clusterFile, '-o', 'json');
  expect(status.status, status.err).toBe(0);
  const { members } = statusSchema.parse(JSON.parse(status.out));
  const serving = members.filter(({ mode }) => mode !== null);
  expect(serving.map(({ id, address }) => `${id}:${address}`)).toEqual([
    '1:10.0.0.1',
    '2:10.0.0.25',
    '3:10.0.0.33',
  ]);
});
