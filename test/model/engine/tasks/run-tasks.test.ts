import { describe, expect, test } from 'vitest';
import { existsSync } from 'node:fs';
import { Crash } from '../../../support/run-model/model-platform.js';
import { exampleTrial, planFor } from '../../../support/run-model/model-plans.js';
import { type Trial, trialsFolder } from '../../../support/run-model/model-run.js';
import { agentLogOfTask } from '../../../../src/platforms/dcos/tasks/agents/agent-log.js';
import type { Task, TaskReading, RunTasks } from '../../../../src/engine/contract/task.js';
import type { TaskKind } from '../../../../src/engine/contract/task-kinds.js';
import type { Outcome } from '../../../../src/engine/contract/platform.js';

const trials = trialsFolder();

/** A small world of work: what is done of it, and every action in order. */
interface Work {
  readonly done: Set<string>;
  readonly changes: string[];
}

const acted: Outcome = { kind: 'done', evidence: ['acted'] };

/** A task that notes itself in `work`; it stays done. */
function task(work: Work, id: string, kind: TaskKind, change: Partial<Task> = {}): Task {
  return {
    id,
    kind,
    sentence: `do ${id}`,
    check: async (): Promise<TaskReading> =>
      work.done.has(id)
        ? {
            kind: 'done',
            evidence: [`${id} is done`],
            outputs: kind === 'configure' ? { authorityKey: id } : {},
          }
        : { kind: 'to-do', evidence: [] },
    perform: async () => {
      work.changes.push(id);
      work.done.add(id);
      return acted;
    },
    ...change,
  };
}

function plannedTasks(work: Work, first: readonly Task[] = []): RunTasks {
  return {
    beforeRun: () => [task(work, 'preflight', 'preflight'), ...first],
    beforeStage: (stage) => [task(work, `${stage.number}.configure`, 'configure')],
    afterStage: (stage, next) => [
      task(work, `${stage.number}.agents`, 'agents', {
        perform: async (context) => {
          work.changes.push(
            `agents with ${context.outputs.authorityKey}, ${next === null ? 'last' : 'more'}`,
          );
          work.done.add(`${stage.number}.agents`);
          return acted;
        },
      }),
    ],
    afterRun: () => [task(work, 'dns', 'dns')],
  };
}

async function trialWith(runTasks: (work: Work) => RunTasks): Promise<Trial & { work: Work }> {
  const trial = await exampleTrial(trials, 'three to five', '3.8.0');
  const work: Work = { done: new Set(), changes: [] };
  return Object.assign(trial, { runTasks: runTasks(work), work });
}

function refusing(code: TaskKind): Partial<Task> {
  const failure = {
    code,
    responsible: 'operator',
    message: 'an app holds 10.0.0.1',
    seen: ['app /x'],
    expected: 'none',
    next: ['change the app'],
  } as const;
  return { check: async () => ({ kind: 'refused', failure }) };
}

describe('tasks', () => {
  test('run before, between and after the stages, and later ones get their outputs', async () => {
    const trial = await trialWith(plannedTasks);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const stages = trial.plan.stages.map((stage) => stage.number);
    expect(trial.work.changes).toEqual([
      'preflight',
      ...stages.flatMap((stage, index) => [
        `${stage}.configure`,
        `agents with ${stage}.configure, ${index === stages.length - 1 ? 'last' : 'more'}`,
      ]),
      'dns',
    ]);
    const { tasks } = await trial.state();
    expect(tasks.every((one) => one.done !== null)).toBe(true);
  });

  test('a new configuration is rolled back on all members although the agents have begun', async () => {
    const plan = planFor('all members restarted', '3.8.0');
    const newConfiguration = { replaces: 'former', digest: '', changes: [] };
    const trial = await trials.of({
      ...plan,
      stages: plan.stages.map((one) => ({ ...one, newConfiguration })),
    });
    const work: Work = { done: new Set(), changes: [] };
    trial.runTasks = {
      ...plannedTasks(work),
      afterStage: ({ number }) => [
        task(work, `${number}.agents`, 'agents', number === 1 ? refusing('agents') : {}),
      ],
    };
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'agents' } });
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expect(
      trial.cluster.actions.filter((one) => 'change' in one && one.change.kind === 'restore'),
    ).toHaveLength(3);
    expect(work.changes).toContain('2.agents');
  });

  test('the servers are observed meanwhile', async () => {
    let isSeen = false;
    const trial = await trialWith((work) => ({
      ...plannedTasks(work),
      afterStage: ({ number }) => [
        task(work, `${number}.agents`, 'agents', {
          perform: async () => {
            isSeen = false;
            await expect.poll(() => isSeen, { timeout: 10_000 }).toBe(true);
            work.done.add(`${number}.agents`);
            return acted;
          },
        }),
      ],
    }));
    trial.onServices = () => void (isSeen = true);
    expect(await trial.start()).toEqual({ kind: 'finished' });
  });

  test('after a death at any record all tasks are done, and none is repeated after it was seen to be done', async () => {
    const straight = await trialWith(plannedTasks);
    await straight.start();
    for (let at = 1; at <= straight.records.length; at += 1) {
      const trial = await trialWith(plannedTasks);
      trial.onRecord = () => {
        if (trial.records.length === at) throw new Crash();
      };
      let end = await trial.start();
      while (end.kind === 'crashed') end = await trial.resume();
      expect(['finished', 'already-over']).toContain(end.kind);
      expect(trial.work.changes, `died at record ${at}`).toEqual(straight.work.changes);
      expect(trial.breaches).toEqual([]);
    }
  });

  test('after a death, a round knows the agents that it has only listed', async () => {
    const known: (readonly string[])[] = [];
    const trial = await trialWith((work) => {
      const perform: Task['perform'] = async ({ journal, pauseRequested }) => {
        const agentLog = agentLogOfTask('agents', journal, pauseRequested);
        known.push(agentLog.known());
        await agentLog.listed(known.length === 1 ? ['a', 'b'] : ['b', 'c'], []);
        work.done.add('agents');
        return acted;
      };
      return plannedTasks(work, [task(work, 'agents', 'agents', { perform })]);
    });
    trial.onRecord = ({ kind }) => {
      if (kind === 'agents-listed' && known.length === 1) throw new Crash();
    };
    await trial.start();
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expect(known).toEqual([[], ['a', 'b']]);
    expect(trial.records.filter(({ kind }) => kind === 'agents-listed')).toMatchObject([
      { total: 2, added: ['a', 'b'] },
      { total: 2, added: ['c'] },
    ]);
  });

  test('a round knows whether the run has stopped since its last result', async () => {
    const stops: boolean[] = [];
    const rest = { seen: '', remedy: '', isReached: true, tasks: 0, lostTasks: 0 };
    const perform: Task['perform'] = async ({ journal, pauseRequested }) => {
      const agentLog = agentLogOfTask('agents', journal, pauseRequested);
      stops.push(agentLog.hasStopped());
      await agentLog.ended({ agent: 'a', result: 'failed', ...rest });
      if (stops.length === 2) throw new Crash();
      return { kind: 'failed', reason: '', evidence: [], remedy: '' };
    };
    const trial = await trialWith((work) => ({
      ...plannedTasks(work),
      afterStage: () => [task(work, 'agents', 'agents', { perform })],
    }));
    for (const command of [trial.start, trial.resume, trial.resume]) await command();
    expect(stops).toEqual([false, true, false]);
  });

  test('a refusal before the first change leaves no run and no lock', async () => {
    const trial = await trialWith((work) =>
      plannedTasks(work, [task(work, 'audit', 'audit', refusing('audit'))]),
    );
    expect(await trial.start()).toMatchObject({
      kind: 'refused',
      failure: { code: 'audit', next: ['change the app'] },
    });
    expect(existsSync(trial.folder.path)).toBe(false);
    expect(trial.cluster.held.by).toBeNull();
  });

  test('the operator can ignore a kind of task, and the journal names the operator', async () => {
    const trial = await trialWith((work) =>
      plannedTasks(work, [task(work, 'audit', 'audit', refusing('audit'))]),
    );
    trial.ignored = ['audit'];
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const { tasks } = await trial.state();
    expect(tasks.find((one) => one.kind === 'audit')?.done).toMatchObject({
      ignoredBy: 'op@model',
      evidence: ['an app holds 10.0.0.1', 'app /x'],
    });
  });

  test('only some tasks can be ignored', async () => {
    const trial = await trialWith((work) =>
      plannedTasks(work, [task(work, 'ports', 'preflight', refusing('preflight'))]),
    );
    trial.ignored = ['preflight'];
    expect(await trial.start()).toMatchObject({ kind: 'refused' });
  });

  test('a failure stops the run with the kind as its code, and a resume repeats the task', async () => {
    let broken = true;
    const trial = await trialWith((work) => ({
      ...plannedTasks(work),
      afterRun: () => [
        task(work, 'dns', 'dns', {
          perform: async () => {
            if (!broken) work.done.add('dns');
            return broken
              ? { kind: 'failed', reason: 'the hook failed', evidence: ['status 1'], remedy: 'mend the hook' }
              : acted;
          },
        }),
      ],
    }));
    expect(await trial.start()).toMatchObject({
      kind: 'stopped',
      failure: {
        code: 'dns',
        message: 'do dns: the hook failed',
        seen: ['status 1'],
        next: ['mend the hook'],
      },
    });
    broken = false;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
  });

  test('after an unknown outcome the task is observed, and repeated only if necessary', async () => {
    const trial = await trialWith((work) => ({
      ...plannedTasks(work),
      afterRun: () => [
        task(work, 'dns', 'dns', {
          perform: async () => {
            work.changes.push('tried');
            return { kind: 'unknown', reason: 'lost', evidence: [], remedy: 'look' };
          },
        }),
      ],
    }));
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'dns' } });
    expect(trial.work.changes.filter((hostAction) => hostAction === 'tried')).toHaveLength(3);
  });

  test('a task with a check for failures decides itself what its failure means', async () => {
    const trial = await trialWith((work) => ({
      ...plannedTasks(work),
      afterRun: () => [
        task(work, 'dns', 'dns', {
          perform: async () => ({ kind: 'failed', reason: 'no hook', evidence: [], remedy: '' }),
          checkAfterFailure: async (_, reason) => ({ kind: 'done', evidence: [`despite: ${reason}`] }),
        }),
      ],
    }));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect((await trial.state()).tasks.at(-1)).toMatchObject({
      result: 'unknown',
      done: { evidence: ['despite: no hook'] },
    });
  });
});
