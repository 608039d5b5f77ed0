// A run reaches its end by allowed actions, or stops with the right failure code and changes nothing more.

import { describe, expect, test } from 'vitest';
import { exampleNames, exampleTrial, host, versions } from '../../../support/run-model/model-plans.js';
import {
  afterAction,
  done,
  expectEnd,
  standing,
  trialsFolder,
} from '../../../support/run-model/model-run.js';
import type { SimulatedServers } from '../../../../src/lab/simulation/servers.js';

const trials = trialsFolder();

/** Somebody removes the mark from `myid` of a removed server, and starts it. */
function startByHand(servers: SimulatedServers, address: string): void {
  servers.server(address).isBlocked = false;
  servers.boot(address);
}

describe('a run without faults', () => {
  const cases = exampleNames.flatMap((name) => versions.map((version) => [name, version] as const));
  test.each(cases)('%s on %s: takes the planned steps and reaches the target', async (name, version) => {
    const trial = await exampleTrial(trials, name, version);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expectEnd(trial);
    const planned = trial.plan.stages.flatMap((stage) => stage.steps);
    // The action of a restart writes the present server list, which changes nothing.
    const actions = planned.map(({ kind, host: on }) => `${kind === 'restart' ? 'update' : kind} ${on}`);
    expect(done(trial)).toEqual(actions);
    const state = await trial.state();
    expect(state).toMatchObject({ status: 'finished', deviations: [], resumes: 0 });
    expect(state.verifiedWrites?.members.map((member) => member.lost)).toEqual(trial.plan.to.map(() => 0));
    expect(state.stages.flatMap((stage) => stage.steps).every((step) => step.done !== null)).toBe(true);
  });
});

test('after a change of leadership the new leader still goes last, and the new order is journalled', async () => {
  const trial = await exampleTrial(trials, 'the worked example', '3.8.0');
  const { servers, trouble } = trial.cluster;
  const leads: string[] = [];
  trouble.afterAction = ({ kind }, count) => {
    const followers = servers.serving.filter((one) => one !== servers.leader);
    if (kind === 'fence') servers.service.moveLeader(followers[count % followers.length] ?? '');
  };
  trouble.mishap = ({ kind, address }) => {
    if (kind === 'switch-list') leads.push(servers.leader === address ? 'leader' : 'follower');
    return null;
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(leads).toEqual(trial.plan.stages.flatMap(() => ['follower', 'follower', 'follower', 'leader']));
  const { deviations } = await trial.state();
  expect(deviations.length).toBeGreaterThanOrEqual(3);
  expect(deviations[0]).toMatchObject({ kind: 'steps-reordered' });
});

test('a slow election after a step does not stop the run', async () => {
  const trial = await exampleTrial(trials, 'five to three', '3.4.8');
  const { servers, trouble } = trial.cluster;
  // Its end is not the one that is predicted, from which no order of steps would lead on.
  trouble.afterAction = () => servers.service.moveLeader(host(1));
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
});

describe('states that end by themselves', () => {
  test('two leaders for a tick do not stop a run', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    const { servers, trouble } = trial.cluster;
    let since: number | null = null;
    trouble.afterAction = () => {
      since = servers.now;
    };
    trouble.service = (seen) =>
      since !== null && servers.now < since + 2000 && seen.address === host(1) && seen.mode !== null
        ? { ...seen, mode: 'leader' }
        : seen;
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });

  test('a removed member that returns stops the run; a resume stops the member again', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    const { servers } = trial.cluster;
    afterAction(trial, 'update 10.0.0.1', () => startByHand(servers, host(2)), 300);
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'unexpected-server' } });
    expect(done(trial).at(-1)).toBe('update 10.0.0.1');
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expect(done(trial).slice(4)).toEqual(['stop 10.0.0.2', 'update 10.0.0.3']);
    expectEnd(trial);
  });

  test('a member of an earlier stage that returns stops the run until that member is stopped', async () => {
    const trial = await exampleTrial(trials, 'the worked example', '3.8.0');
    const { servers } = trial.cluster;
    const [first, second] = trial.plan.stages;
    const gone = first?.steps.find((step) => step.kind === 'fence')?.host ?? '';
    const later = second?.steps.find((step) => step.kind === 'install')?.host ?? '';
    afterAction(trial, `install ${later}`, () => startByHand(servers, gone), 300);
    for (const work of [trial.start, trial.resume]) {
      expect(await work()).toMatchObject({ kind: 'stopped', failure: { code: 'unexpected-server' } });
      expect(done(trial).at(-1)).toBe(`install ${later}`);
    }
    servers.halt(gone);
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });
});

describe('the operator', () => {
  test('can pause between two steps, and resume', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    trial.cluster.trouble.afterAction = () => {
      trial.pauseRequested = true;
    };
    const pauses: string[] = [];
    let end = await trial.start();
    for (; end.kind === 'paused'; end = await trial.resume()) {
      pauses.push(done(trial).at(-1) ?? '');
      trial.pauseRequested = false;
    }
    expect(end).toEqual({ kind: 'finished' });
    expect(pauses).toEqual(done(trial).slice(0, -1));
    expectEnd(trial);
  });

  test('can stop a waiting gate at once', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    const { servers } = trial.cluster;
    const abort = new AbortController();
    trial.signal = abort.signal;
    afterAction(trial, 'install 10.0.0.25', () => servers.later(200, () => abort.abort()));
    expect(await trial.start()).toMatchObject({ kind: 'paused' });
    expect(done(trial).at(-1)).toBe('install 10.0.0.25');
    const stood = standing(trial);
    trial.signal = new AbortController().signal;
    expect(standing(trial)).toEqual(stood);
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });
});
