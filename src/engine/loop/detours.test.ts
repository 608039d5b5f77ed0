// After a fault, a run brings a member back before it stops another one.

import { describe, expect, test } from 'vitest';
import { type ExampleName, examples, host } from '../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import {
  afterAction,
  done,
  expectEnd,
  standing,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();

function plainTrial(name: ExampleName, zookeeper: string): Promise<Trial> {
  return trials.of(
    planFrom({ ...zookeeperRequest, idPolicy: 'sorted', ...examples[name], zookeeper, faults: 0 }),
  );
}

/** Host 25 has replaced host 2, and host 1 has the new list. Host 3 has restarted with the old one. */
async function keptOut(): Promise<Trial> {
  const trial = await plainTrial('one of three replaced', '3.8.0');
  const { servers, actions } = trial.cluster;
  afterAction(trial, `update ${host(1)}`, () => (trial.pauseRequested = true));
  expect((await trial.start()).kind).toBe('paused');
  trial.pauseRequested = false;
  servers.halt(host(3));
  servers.advance(60_000);
  servers.boot(host(3));
  servers.advance(60_000);
  expect(servers.serving.toSorted()).toEqual([host(1), host(25)]);
  actions.length = 0;
  return trial;
}

describe('a member whose server list lacks a member of the quorum', () => {
  test('a rollback lets it join before it stops a voter', async () => {
    const trial = await keptOut();
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expect(done(trial).slice(0, 2)).toEqual([`update ${host(3)}`, `stop ${host(25)}`]);
    expectEnd(trial, trial.plan.from);
  });

  test('if it still does not join, the rollback stops no voter', async () => {
    const trial = await keptOut();
    const { servers } = trial.cluster;
    afterAction(trial, `update ${host(3)}`, () => servers.hang(host(3), 3_600_000));
    expect((await trial.rollback()).kind).toBe('stopped');
    expect(done(trial)).toEqual([`update ${host(3)}`]);
    servers.wake(host(3));
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expectEnd(trial, trial.plan.from);
  });

  test('the journal has the list of its process before a step changes its files', async () => {
    const trial = await keptOut();
    const { servers } = trial.cluster;
    trial.onRecord = ({ kind }, { undoes }) => {
      if (kind === 'stage-started' && undoes !== null) throw new Crash();
    };
    expect((await trial.rollback()).kind).toBe('crashed');
    trial.onRecord = () => undefined;
    servers.halt(host(3));
    servers.boot(host(3));
    servers.advance(60_000);
    const last = trial.cluster.changes.count + 2;
    trial.cluster.trouble.onAction = (count) => {
      if (count === last) throw new Crash();
    };
    expect((await trial.resume()).kind).toBe('crashed');
    expect(standing(trial)[host(3)]).toContain('other files');
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial, trial.plan.from);
  });

  test.each([1, 2, 3, 4, 5, 6])('the rollback continues after a crash at its change %i', async (change) => {
    const trial = await keptOut();
    const last = trial.cluster.changes.count + change;
    trial.cluster.trouble.onAction = (count) => {
      if (count === last) throw new Crash();
    };
    expect((await trial.rollback()).kind).toBe('crashed');
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial, trial.plan.from);
  });
});

describe('an outgoing member that fails', () => {
  test('stays down if it has lost its data', async () => {
    const trial = await plainTrial('five to three', '3.4.8');
    const { servers } = trial.cluster;
    afterAction(trial, `fence ${host(4)}`, () => {
      servers.halt(host(5));
      Object.assign(servers.server(host(5)), { hasFiles: false, data: 'none' });
    });
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'no-schedule' } });
    expect(done(trial)).not.toContain(`start ${host(5)}`);
  });

  test('starts again if the rest of the stage would otherwise have an outage', async () => {
    const trial = await plainTrial('five to three', '3.4.8');
    afterAction(trial, `fence ${host(4)}`, () => trial.cluster.servers.halt(host(5)));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(done(trial).slice(1, 3)).toEqual([`fence ${host(4)}`, `start ${host(5)}`]);
    expectEnd(trial);
  });

  test('stays down if the stage does not need it', async () => {
    const trial = await plainTrial('one of three replaced', '3.8.0');
    afterAction(trial, `seed ${host(25)}`, () => trial.cluster.servers.halt(host(2)));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(done(trial)).not.toContain(`start ${host(2)}`);
    expectEnd(trial);
  });
});
