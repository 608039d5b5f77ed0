// A plan that repairs one member can run although another one has a defect. Its report must not forget that defect.

import { expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { measured } from '../../../test/support/run-model/sample-run.js';
import { type MemberFinding, memberFinding } from '../../engine/contract/member-checks.js';
import type { Platform } from '../../engine/contract/platform.js';
import { startRun } from '../../engine/lifecycle/lifecycle.js';
import { buildReport } from './report-document.js';
import { sampleReport } from '../../../test/support/run-model/sample-run.js';
import { toDoAnswer } from './to-do-answer.js';

const trials = trialsFolder();
const [zk1, zk2, zk3] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;

/** The report of a run whose deep checks have these findings. */
async function reportWith(findings: readonly MemberFinding[]) {
  const current = [zk1, zk2, zk3].map((address, index) => ({ id: index + 1, address }));
  const plan = planFrom({
    ...zookeeperRequest,
    current,
    leader: zk3,
    change: edits({ rebuild: [zk2] }),
    faults: 0,
  });
  const trial = await trials.of(plan, {});
  const isLeft = ({ host }: MemberFinding): boolean => host !== zk2 || trial.cluster.actions.length === 0;
  const examine: Platform['examine'] = async (asked) =>
    examined(asked, asked.depth === 'deep' ? findings.filter(isLeft) : []);
  const [ports, request] = trial.session();
  const end = await startRun({ ...ports, platform: { ...ports.platform, examine } }, request);
  expect(end.kind).toBe('finished');
  const [records, state] = [trial.records, await trial.state()];
  return { ...buildReport({ state, records, measured }), purpose: 'apply' } as const;
}

test.each([
  [[zk1, zk2], [zk1]],
  [[zk2], undefined],
])('with broken logs on %j, a rebuild of zk2 leaves defects on %j', async (broken, left) => {
  const report = await reportWith(
    broken.map((host) => memberFinding('damaged-data', host, 'log.1 is broken', `rebuild ${host}`)),
  );
  expect(report.defects?.map(({ host }) => host)).toEqual(left);
  const { text, more } = toDoAnswer(report);
  expect([text === 'Nothing', more.includes(`ebuild ${zk1}`)]).toEqual([
    left === undefined,
    left !== undefined,
  ]);
});

test('a setting without effect is left to do, and is named once for all members', async () => {
  const report = await reportWith(
    [zk1, zk3].map((host) => memberFinding('ignored-setting', host, 'its heap has no effect', 'move it')),
  );
  const { text, more } = toDoAnswer(report);
  expect([text, more.split('has no effect').length - 1]).toEqual([`Repair ${zk1} and ${zk3}`, 1]);
});

test('agents that the run has left out are left to do', async () => {
  const report = await reportWith([]);
  const outputs = { agentsLeft: [{ agent: '10.1.0.1', seen: 'it is down' }] };
  const task = sampleReport.tasks[0] ?? expect.fail('no task');
  const {
    text,
    more,
    points = [],
  } = toDoAnswer({ ...report, tasks: [...report.tasks, { ...task, outputs }] });
  expect(text).toBe('Finish 1 agent');
  expect([more, ...points].join(' ')).toMatch(/10\.1\.0\.1.*succession agents/);
});
