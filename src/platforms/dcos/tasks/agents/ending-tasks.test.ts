import { describe, expect, test } from 'vitest';
import { SimulatedAgents } from '../../../../../test/support/dcos/simulated-agents.js';
import { testCluster, testTask } from '../../../../../test/support/dcos/task-context.js';
import { parseBody, type RequestJson } from '../../../../clients/http.js';
import { sortedEnsemble } from '../../../../model/ensemble.js';
import { localTransport } from '../../../../remote/local.js';
import type { Transport } from '../../../../remote/transport.js';
import { preflightOf } from '../../examine/check-subject.js';
import { checkRound } from './check-round.js';

const yes = () => ({ kind: 'approved', by: 'ada' }) as const;
const no = () => ({ kind: 'declined', by: 'ada' }) as const;
const updated = (fleet: SimulatedAgents) => fleet.all.map(({ isUpdated }) => isUpdated);
const asked = (fleet: SimulatedAgents) => fleet.questions.map(({ about }) => about.join('\n'));

const task = (id: string, state = 'TASK_RUNNING') => ({ id, state });

/** Three agents. The first, which is the canary, runs two tasks that its restart ends. */
function withBatch(): SimulatedAgents {
  const fleet = new SimulatedAgents(3);
  fleet.set(0, { batchTasks: ['job.1', 'job.2'] });
  return fleet;
}

describe('tasks of a framework that does not checkpoint', () => {
  test('are named before any agent restarts; after a yes they are no failure', async () => {
    const fleet = withBatch();
    fleet.answer = () => {
      expect([fleet.mostAtWork, updated(fleet)]).toEqual([0, [false, false, false]]);
      return yes();
    };
    const end = await fleet.round({ taskLoss: 0 });
    expect(asked(fleet)).toEqual([expect.stringMatching(/10\.1\.0\.1: job\.1, job\.2 of batch/)]);
    expect(asked(fleet).join()).not.toMatch(/web|marathon/);
    expect([end?.outcome.kind, updated(fleet)]).toEqual(['done', [true, true, true]]);
    expect(fleet.results[0]).toMatchObject({
      lostTasks: 0,
      seen: expect.stringContaining('job.1, job.2') as string,
    });
  });

  test.each([
    ['a no', no],
    ['no answer', () => ({ kind: 'unanswered' }) as const],
  ])('keep running after %s, and the other agents are updated', async (_, answer) => {
    const fleet = withBatch();
    fleet.answer = answer;
    const end = await fleet.round({ failureBudget: 0 });
    expect([fleet.questions.length, updated(fleet)]).toEqual([1, [false, true, true]]);
    expect(end?.reading).toMatchObject({
      kind: 'done',
      outputs: { agentsLeft: [{ agent: '10.1.0.1', seen: expect.stringContaining('job.1') as string }] },
    });
    expect(end?.outcome.evidence.join()).toContain(
      "agents --cluster 'my cluster.yaml' --yes --allow-task-loss",
    );
  });

  test.each([
    ['a yes', yes, true],
    ['a no', no, false],
  ])('that begin during the download get a question, and %s decides', async (_, answer, isUpdated) => {
    const fleet = Object.assign(new SimulatedAgents(2), { answer });
    fleet.set(1, { onDownload: (agent) => void (agent.batchTasks = ['job.9']) });
    await fleet.round();
    expect([asked(fleet), updated(fleet)]).toEqual([[expect.stringContaining('job.9')], [true, isUpdated]]);
  });

  test('stop the run after a no, if the next stages would take the masters of their agent away', async () => {
    const fleet = withBatch();
    Object.assign(fleet, { isInterim: true, answer: no });
    expect((await fleet.round({ failureBudget: 3 }))?.outcome).toMatchObject({
      kind: 'failed',
      remedy: expect.stringContaining('resume test --allow-task-loss') as string,
    });
    expect(updated(fleet)).toEqual([false, true, true]);
    fleet.answer = yes;
    expect([(await fleet.round())?.outcome.kind, updated(fleet)]).toEqual(['done', [true, true, true]]);
  });

  test('need no question with the option, but are named', async () => {
    const fleet = withBatch();
    fleet.allowsTaskLoss = true;
    const notes: string[] = [];
    fleet.onProgress = (progress) =>
      progress.kind === 'note' && fleet.mostAtWork === 0 && notes.push(progress.text);
    await fleet.round();
    expect([fleet.questions, updated(fleet)]).toEqual([[], [true, true, true]]);
    expect(notes.join()).toContain('job.1, job.2 of batch');
  });

  test.each([
    [yes, true],
    [no, false],
  ])('that begin after the question get a question of their own (%#)', async (second, isUpdated) => {
    const fleet = withBatch();
    fleet.set(2, { batchTasks: ['job.3'] });
    fleet.answer = () => (fleet.questions.length === 1 ? yes() : second());
    fleet.later(30_000, () => fleet.set(2, { batchTasks: ['job.3', 'job.4'] }));
    await fleet.round();
    expect(asked(fleet).map((text) => text.includes('job.4'))).toEqual([false, true]);
    expect(updated(fleet)).toEqual([true, true, isUpdated]);
  });

  test('need no question on an agent that has the configuration, as in a rollback', async () => {
    const fleet = withBatch();
    fleet.set(0, { isUpdated: true });
    expect((await fleet.round())?.outcome.evidence).toEqual(['3 of 3 agents done']);
    expect(fleet.questions).toEqual([]);
  });

  test('can run on an agent whose Mesos gives no answer, so that agent is not restarted', async () => {
    const fleet = withBatch();
    fleet.set(0, { trouble: 'busy' });
    expect((await fleet.round({ failureBudget: 0 }))?.outcome.kind).toBe('failed');
    expect(updated(fleet)).toEqual([false, true, true]);
  });

  test('make a short question, however many they are', async () => {
    const fleet = new SimulatedAgents(500);
    const batchTasks = Array.from({ length: 12 }, (_, index) => `job.${index}`);
    for (const agent of fleet.all) agent.batchTasks = batchTasks;
    fleet.answer = () => {
      fleet.isPausing = true;
      return { kind: 'unanswered' };
    };
    expect((await fleet.round())?.outcome.kind).toBe('unknown');
    expect(fleet.questions[0]?.question).toMatch(/500 agents.*6000 tasks/);
    expect(asked(fleet).join().length).toBeLessThan(3000);
  });

  test.each([
    ['10.0.0.4', true, [expect.stringMatching(/10\.1\.0\.1: job\.1, job\.2, job\.3 of batch/)]],
    [
      '10.0.0.4',
      false,
      [expect.stringContaining('job.1'), expect.stringMatching(/^1 agent .*10\.1\.0\.1.*no route/)],
    ],
    // The list of masters stays, so no agent restarts.
    ['10.0.0.3', true, []],
  ])(
    'are named by the preflight of a run that ends with the master %s (the agent answers: %s)',
    async (third, answers, notes) => {
      const executor = {
        tasks: [task('job.1'), task('job.2', 'TASK_STAGING'), task('job.0', 'TASK_FINISHED')],
        queued_tasks: [{ id: 'job.3' }],
        completed_tasks: [],
      };
      // One document answers all three requests.
      const document = {
        id: 'a-S1',
        frameworks: [{ name: 'batch', checkpoint: false, executors: [executor] }],
        slaves: [{ id: 'a-S1', pid: 'slave(1)@10.1.0.1:5051', active: true }],
      };
      const ask: RequestJson = async (url, schema) =>
        parseBody(
          JSON.stringify(
            url.endsWith('snapshot') ? { 'master/elected': 1, 'registrar/registry_size_bytes': 1 } : document,
          ),
          schema,
        );
      const transport: Transport = answers
        ? localTransport()
        : { ...localTransport(), run: async () => ({ kind: 'unknown', reason: 'no route' }) };
      const from = sortedEnsemble(testCluster.masters);
      const ensemble = sortedEnsemble(['10.0.0.1', '10.0.0.2', third]);
      const preflight = preflightOf(
        { cluster: { ...testCluster, agents: { private: [], public: [] } }, transport },
        { from, down: [], stages: [{ number: 1, from, ensemble, fresh: [third] }] },
        testTask().context,
        { clientThrough: () => ask, loginFailure: async () => null },
      );
      expect(await checkRound(preflight)).toMatchObject({ problems: [], notes });
    },
  );
});

test.each([{}, { external: true }])(
  'a stopped agent is left, and is no failure, with %j',
  async (rollout) => {
    const fleet = new SimulatedAgents(2);
    fleet.isInterim = true;
    fleet.set(0, { isStopped: true, listed: 'history' });
    fleet.set(1, { isUpdated: true });
    const end = await fleet.round({ ...rollout, failureBudget: 0 });
    expect(end?.reading).toMatchObject({
      kind: 'done',
      outputs: { agentsLeft: [{ agent: '10.1.0.1', seen: expect.stringContaining('stopped') as string }] },
    });
  },
);
