import { expect, test } from 'vitest';
import { testTask } from '../../../../test/support/dcos/task-context.js';
import { edits, planFrom, zookeeperRequest } from '../../../../test/support/run-model/plan-request.js';
import { handoverTasks } from './address-tasks.js';

test('before the only known member restarts, a script runs on, and an operator is asked', async () => {
  const plan = planFrom({
    ...zookeeperRequest,
    current: [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` })),
    change: edits({ replace: [1, 3].map((id) => ({ old: `10.0.0.${id}`, new: `10.0.1.${id}` })) }),
  });
  const clients = { addressing: null, haveNoClients: () => Promise.resolve(false) };
  const [task] = plan.stages.flatMap((stage) => handoverTasks(plan, stage, clients));
  const { context } = testTask();
  expect(await task?.check(context)).toMatchObject({ kind: 'done' });
  expect(await task?.check({ ...context, asksAboutClients: true })).toMatchObject({ kind: 'to-do' });
});
