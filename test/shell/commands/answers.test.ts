// Of all answers to a question of a run, the first one holds, and only that one is reported as a success.

import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { watchRun } from '../../../src/cli/watch/run-source.js';
import { approvalChannel } from '../../../src/operations/run/approval-channel.js';
import { pageApp } from '../../../src/output/dashboard/page-app.js';
import { openRunOf } from '../../../src/output/status/open-run.js';
import { run } from '../../support/commands/command.js';
import { exampleTrial } from '../../support/run-model/model-plans.js';
import { Crash } from '../../support/run-model/model-platform.js';
import { type Trial, trialsFolder } from '../../support/run-model/model-run.js';

const trials = trialsFolder();

async function askingTrial(scope: 'steps' | 'quiet time'): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  trial.approvalChannel = approvalChannel({ operator: {}, by: 'op', warn: () => undefined }, trial.folder);
  const settings = { ...trial.settings, settleMs: 10_000 };
  return Object.assign(trial, scope === 'steps' ? { approvals: scope } : { settings });
}

/** The run reads no answer until `act` has ended. Then it reads once more, and pauses. */
function whenAsked(trial: Trial, act: () => Promise<void>): void {
  trial.pauseRequested = false;
  const before = trial.records.length;
  trial.onSleep = async () => {
    if (trial.records.slice(before).at(-1)?.kind !== 'approval-requested' || trial.pauseRequested) return;
    await act();
    trial.pauseRequested = true;
  };
}

/** Answers the last question on a dashboard. */
async function post({ folder, records }: Trial, by: string, approved: boolean): Promise<string> {
  const source = await watchRun(folder, () => new Promise(() => {}));
  const guard = { token: 'token', hosts: () => ['localhost'] };
  const about = { files: new Map(), readOnly: false, version: '', now: Date.now, cameFrom: () => 'here' };
  const id = records.findLast((record) => record.kind === 'approval-requested')?.id;
  const answer = await pageApp({ source, guard, restart: () => '', ...about }).request('/api/approve', {
    method: 'POST',
    headers: { host: 'localhost', authorization: 'Bearer token' },
    body: JSON.stringify({ id, by, approved }),
  });
  source.close();
  return `${answer.status} ${await answer.text()}`;
}

const command = ({ folder }: Trial, option: string) =>
  run(dirname(dirname(folder.path)), 'approve', folder.run, option);
const refused = /^409 .*Bo has already declined/;

test('no approval follows a decline, before or after the run has read it', async () => {
  const trial = await askingTrial('steps');
  const approve = async () => {
    expect(await post(trial, 'Ada', true)).toMatch(refused);
    const { status, err } = await command(trial, '--yes');
    expect([status, err]).toEqual([5, expect.stringContaining('Bo has already declined')]);
  };
  whenAsked(trial, async () => {
    expect(await post(trial, 'Bo', false)).toMatch(/^200/);
    await approve();
  });
  expect(await trial.start()).toMatchObject({
    kind: 'paused',
    reason: expect.stringMatching(/^Bo /) as string,
  });
  await approve();
  expect(trial.cluster.actions).toEqual([]);
});

test('of processes that answer at the same time, one succeeds, and the run follows it', async () => {
  const trial = await askingTrial('steps');
  const options = ['--yes', '--no', '--no', '--yes'];
  let accepted: string[] = [];
  whenAsked(trial, async () => {
    const ends = await Promise.all(options.map((option) => command(trial, option)));
    accepted = options.filter((_, index) => ends[index]?.status === 0);
  });
  await trial.start();
  expect(accepted).toEqual([trial.records.some(({ kind }) => kind === 'approval-given') ? '--yes' : '--no']);
});

test.each(['steps', 'quiet time'] as const)(
  '%s: after a resume, a declined question is shown only when the run asks it, and its answer counts',
  async (scope) => {
    const trial = await askingTrial(scope);
    whenAsked(trial, async () => expect(await post(trial, 'Bo', false)).toMatch(/^200/));
    await trial.start();
    const shown: unknown[] = [];
    trial.onRecord = ({ kind }, state) => kind === 'run-resumed' && shown.push(openRunOf(state, true)?.state);
    whenAsked(trial, async () => expect(await post(trial, 'Ada', true)).toMatch(/^200/));
    await trial.resume();
    expect(shown).toEqual(['running']);
    expect((await trial.state()).approvals[0]?.given).toMatchObject({ by: 'Ada' });
  },
);

test('the question of a killed process takes no answer, also not while `resume` waits for the lock', async () => {
  const trial = await askingTrial('steps');
  trial.onRecord = ({ kind }) => {
    if (kind === 'approval-requested') throw new Crash();
  };
  await trial.start();
  const answers = [await post(trial, 'Ada', true)];
  const { lock } = trial.cluster;
  Object.assign(trial.cluster, {
    lock: () => {
      const real = lock();
      const holder: typeof real.holder = async (...args) => {
        answers[1] ??= await post(trial, 'Ada', true);
        return real.holder(...args);
      };
      return { ...real, holder };
    },
  });
  await trial.resume();
  expect(answers).toEqual([expect.stringMatching(/^409/), expect.stringMatching(/^409/)]);
});

test.each([true, false])(
  'the answer %s holds if the process is killed before it has read it',
  async (approved) => {
    const trial = await askingTrial('steps');
    const channel = trial.approvalChannel;
    whenAsked(trial, async () => {
      expect(await post(trial, 'Bo', approved)).toMatch(/^200/);
      Object.assign(trial, { approvalChannel: channel, onSleep: async () => undefined });
      throw new Crash();
    });
    // A killed process closes no question.
    Object.assign(trial, { approvalChannel: { ...channel, close: () => undefined } });
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    whenAsked(trial, async () => undefined);
    const end = await trial.resume();
    expect((await trial.state()).approvals[0]?.given?.by).toBe(approved ? 'Bo' : undefined);
    expect(end).toMatchObject({
      reason: expect.stringMatching(approved ? /^at the request of/ : /^Bo did not approve/) as unknown,
    });
  },
);

test('when the timer has ended a quiet time, no answer is accepted', async () => {
  const trial = await askingTrial('quiet time');
  const channel = trial.approvalChannel;
  let answer = '';
  const poll: NonNullable<typeof channel>['poll'] = async (...args) => {
    const decision = (await channel?.poll(...args)) ?? null;
    if (args[1] === true) answer ||= await post(trial, 'Bo', false);
    return decision;
  };
  Object.assign(trial, { approvalChannel: { ...channel, poll } });
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(answer).toMatch(/^409/);
});
