// `kill -9` at any journal record: `resume` reaches the same ensemble with every acknowledged write.
// @module-tag sweep

import { afterAll, beforeAll, expect, test } from 'vitest';
import { reportSchema } from '../../../../src/output/report/report.js';
import { run } from '../../../support/commands/command.js';
import { type TestLab, testLab } from '../../../support/zookeeper/lab.js';
import { judge } from '../../../support/withstand/campaign.js';
import { runKilled } from '../../../support/commands/run-killed.js';

let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25'], null, 200);
});

afterAll(() => lab.end());

test('a replacement completes although a process dies at every record', async (context) => {
  const { end, records } = await runKilled(lab.home, await lab.plan('--replace', '10.0.0.2=10.0.0.25'), {
    each: '',
  });
  const report = reportSchema.parse(JSON.parse((await run(lab.home, 'show', '-o', 'json')).out));
  // Each process but the last has reached a new record.
  const last = { faults: end.status === 0 ? [] : [end.err], lostWrites: report.verifiedWrites?.lost ?? 0 };
  const earlier = records.slice(1).map(() => ({ faults: [], lostWrites: 0 }));
  judge(context, 'Crash: real servers, kill -9 at each record', [...earlier, last]);
  expect(new Set(records.map((record) => record.split(' ')[0]))).toEqual(
    new Set([
      'run-started',
      'run-resumed',
      'task-intent',
      'task-acted',
      'task-done',
      'stage-started',
      'step-intent',
      'step-acted',
      'step-done',
      'stage-done',
      'writes-verified',
      'run-finished',
    ]),
  );
  // After its last record, a run cannot be resumed.
  expect(report).toMatchObject({
    status: 'finished',
    resumes: records.length - 1,
    verifiedWrites: { lost: 0 },
  });
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(0);
  expect(report.verifiedWrites?.members.map((member) => member.address).sort()).toEqual([
    '10.0.0.1',
    '10.0.0.25',
    '10.0.0.3',
  ]);
});
