// The main job on real servers by the command line: two of three members are replaced while clients write.

import { expect, onTestFinished, test } from 'vitest';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

/** `npm test` also runs on a machine without Java. */
const found = await findDistribution(null);

test('plan, apply and status: the new members serve, and no write is lost', async ({ skip }) => {
  if (found.kind === 'missing') skip(`${found.what}: ${found.remedy}`);
  const lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25', '10.0.0.33']);
  onTestFinished(lab.end);
  const apply = await lab.plan('--replace', '10.0.0.2=10.0.0.25', '--replace', '10.0.0.3=10.0.0.33');
  const end = await run(lab.home, ...apply, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(100);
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
