import { describe, expect, test } from 'vitest';
import { ensemble, exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { standing, standingAt, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { openRun } from '../../output/status/failure-text.js';
import { stageChange } from '../../planner/wording.js';
import type { Task } from '../contract/task.js';
import type { TaskKind } from '../contract/task-kinds.js';
import { isLatestStageFinal } from '../journal/final-stage.js';

const trials = trialsFolder();

/** A replacement whose tasks are done at once, but for the one that fails. */
async function failingAt(failing: string): Promise<{ readonly trial: Trial; readonly changes: string[] }> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const changes: string[] = [];
  const done = new Set<string>();
  const task = (id: string, kind: TaskKind): Task => ({
    id,
    kind,
    sentence: `do ${id}`,
    check: async () => (done.has(id) ? { kind: 'done', evidence: [] } : { kind: 'to-do', evidence: [] }),
    perform: async () => {
      changes.push(id);
      if (id === failing) return { kind: 'failed', reason: 'broken', evidence: [], remedy: 'mend it' };
      done.add(id);
      return { kind: 'done', evidence: [] };
    },
  });
  trial.runTasks = {
    beforeRun: () => [],
    beforeStage: ({ number }) => [task(`${number}.configure`, 'configure')],
    afterStage: ({ number }) => [
      task(`${number}.certificates`, 'certificates'),
      task(`${number}.decommission`, 'decommission'),
    ],
    afterRun: () => [],
  };
  return { trial, changes };
}

function observerTask(id: string, isDone: () => boolean, perform: Task['perform']): Task {
  return {
    id,
    kind: 'observers',
    sentence: `do ${id}`,
    check: async () => ({ kind: isDone() ? 'done' : 'to-do', evidence: [] }),
    perform,
  };
}

describe('a rollback', () => {
  test('undoes a configuration before the first step of its stage', async () => {
    const { trial, changes } = await failingAt('1.configure');
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'configure' } });
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expect(changes.slice(0, 2)).toEqual(['1.configure', '2.configure']);
    expect(trial.cluster.actions).toEqual([]);
    expect((await trial.state()).stages.map((stage) => stage.number)).toEqual([2]);
  });

  test('undoes a stage whose steps are done, while its later tasks are open', async () => {
    const { trial } = await failingAt('1.certificates');
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'certificates' } });
    expect(isLatestStageFinal(await trial.state())).toBe(false);
    const reached = (await trial.state()).stages.at(-1)?.endedAt;
    expect(reached).not.toBeNull();
    expect(await trial.rollback()).toMatchObject({ kind: 'finished' });
    expect(standing(trial)).toEqual(standingAt(trial, trial.plan.from));
    const { stages, plan } = await trial.state();
    expect(stages[0]?.endedAt).toBe(reached);
    expect(plan.stages.map(stageChange).at(-1)).toBe('replace 10.0.0.25 by 10.0.0.2, id 2');
    expect(trial.breaches).toEqual([]);
  });

  test('has nothing to undo after the old member was decommissioned', async () => {
    const { trial } = await failingAt('1.decommission');
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'decommission' } });
    expect(isLatestStageFinal(await trial.state())).toBe(true);
    expect(openRun(await trial.state())).toMatchObject({ canRollBack: false });
    expect(await trial.rollback()).toMatchObject({ kind: 'nothing-to-undo' });
  });

  test.each(['restart', 'reconfigure'])('accepts an observer that the run started, by %s', async (method) => {
    const change = edits({ observers: { add: [], promote: [], demote: [host(2)] } });
    const request = { ...zookeeperRequest, current: ensemble(5), leader: host(5), change };
    const trial = await trials.of(planFrom({ ...request, reconfigure: method === 'reconfigure' }));
    let runs = false;
    const start = observerTask(
      'start',
      () => false,
      async () => {
        runs = true;
        return { kind: 'failed', reason: 'broken', evidence: [], remedy: 'mend it' };
      },
    );
    const stop = observerTask(
      'stop',
      () => !runs,
      async () => {
        runs = false;
        return { kind: 'done', evidence: [] };
      },
    );
    trial.runTasks = {
      beforeRun: () => [],
      beforeStage: () => [],
      afterStage: ({ observers }) =>
        observers === undefined ? [] : observers.to.length > 0 ? [start] : [stop],
      afterRun: () => [],
    };
    trial.cluster.trouble.service = (seen) => {
      if (!runs) return seen;
      if (seen.address === host(2)) return { ...seen, port: 'open' };
      // No server lists the observer yet.
      return seen.syncedFollowers === null ? seen : { ...seen, syncedFollowers: seen.syncedFollowers + 1 };
    };
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'observers' } });
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expect(runs).toBe(false);
  });
});
