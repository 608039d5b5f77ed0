// The question of a round, in a run of the real engine with a real journal.

import { expect, test } from 'vitest';
import type { ApprovalDecision } from '../../../src/engine/contract/approvals.js';
import type { Task } from '../../../src/engine/contract/task.js';
import type { TaskAnswer } from '../../../src/engine/contract/task-question.js';
import { exampleTrial } from '../../support/run-model/model-plans.js';
import { trialsFolder } from '../../support/run-model/model-run.js';

const trials = trialsFolder();
const ana = { by: 'ana', via: 'dashboard', from: '127.0.0.1' } as const;

/** A run whose task asks until it has an answer, or finds that nobody can give one. */
async function asking(isAttended: boolean, decide: () => ApprovalDecision | null) {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const answers: TaskAnswer[] = [];
  const shown: string[] = [];
  let isDone = false;
  const task: Task = {
    id: '1.agents',
    kind: 'agents',
    sentence: 'update the agents',
    check: async () => ({ kind: isDone ? 'done' : 'to-do', evidence: [] }),
    perform: async ({ ask, pauseRequested }) => {
      answers.push(await ask({ question: 'end job.1?', about: [] }));
      isDone = !pauseRequested();
      return isDone
        ? { kind: 'done', evidence: [] }
        : { kind: 'unknown', reason: '', remedy: '', evidence: [] };
    },
  };
  trial.runTasks = {
    beforeRun: () => [],
    beforeStage: () => [],
    afterStage: () => [task],
    afterRun: () => [],
  };
  trial.approvalChannel = {
    isAttended,
    forget: async () => undefined,
    open: ({ question }) => void shown.push(question),
    poll: async () => decide(),
    close: () => undefined,
  };
  return { trial, answers, shown };
}

test.each([
  [true, 'approved', [{ question: 'end job.1?', given: ana }]],
  [false, 'declined', []],
])('the answer %s lets the run finish, and no question stays open', async (approved, kind, approvals) => {
  const { trial, answers } = await asking(true, () => ({ ...ana, approved }));
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(answers).toEqual([{ kind, by: 'ana' }]);
  expect((await trial.state()).approvals).toMatchObject(approvals);
});

test.each([
  [undefined, 'unanswered'],
  ['stages', 'approved'],
] as const)('without a terminal, and with --approve %s, the question is %s', async (scope, kind) => {
  const { trial, answers } = await asking(false, () => ({ ...ana, approved: true }));
  trial.approvals = scope;
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(answers).toMatchObject([{ kind }]);
});

test('a pause ends the wait, and `resume` asks again', async () => {
  const { trial, answers, shown } = await asking(true, () => {
    trial.pauseRequested = shown.length === 1;
    return trial.pauseRequested ? null : { ...ana, approved: true };
  });
  expect(await trial.start()).toMatchObject({ kind: 'paused' });
  trial.pauseRequested = false;
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expect(answers.map(({ kind }) => kind)).toEqual(['unanswered', 'approved']);
  expect((await trial.state()).approvals).toMatchObject([{ given: ana }]);
});
