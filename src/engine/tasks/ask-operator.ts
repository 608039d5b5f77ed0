// A question of a task to the operators. Unlike with an approval, a "no" does not pause the run.

import type { ApprovalRequest } from '../contract/approvals.js';
import type { TaskAnswer, TaskQuestion } from '../contract/task-question.js';
import type { Run } from '../run/run.js';

/** The time between two checks for a decision. */
const pollMs = 500;

/** Waits for the answer. A run that nobody attends does not ask, so that a script never waits for ever. */
export async function askOperator(
  run: Pick<Run, 'log' | 'approvalChannel' | 'signal' | 'pauseRequested' | 'sleep'>,
  task: string,
  { question, about }: TaskQuestion,
): Promise<TaskAnswer> {
  const { approvalChannel: channel } = run;
  const { approvals, approvalScope, stages } = run.log.state();
  if (channel === undefined) return { kind: 'unanswered' };
  const isAttended =
    channel.isAttended !== false || approvalScope !== null || (await channel.isWatched?.()) === true;
  if (!isAttended) return { kind: 'unanswered' };
  const answered = approvals.filter((approval) => approval.task === task && approval.given !== null);
  const id = `${task}-question-${answered.length + 1}`;
  const subject = { kind: 'stage', stage: stages.at(-1)?.number ?? 1 } as const;
  const request: ApprovalRequest = { id, task, subject, question, about };
  await channel.forget(id);
  await run.log.append({ kind: 'approval-requested', ...request });
  channel.open(request);
  try {
    while (!run.signal.aborted && !run.pauseRequested()) {
      const decision = await channel.poll(id);
      if (decision !== null) {
        const { approved, by, via, from } = decision;
        if (approved) await run.log.append({ kind: 'approval-given', id, by, via, from });
        return { kind: approved ? 'approved' : 'declined', by };
      }
      await run.sleep(pollMs, run.signal);
    }
    return { kind: 'unanswered' };
  } finally {
    channel.close(id);
  }
}
