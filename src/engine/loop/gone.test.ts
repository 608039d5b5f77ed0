import { describe, expect, test, vi } from 'vitest';
import { exampleTrial, host, versions } from '../../../test/support/run-model/model-plans.js';
import { standing, standingAt, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

function comeBack({ cluster, plan }: Trial): void {
  cluster.servers.configure(host(5), plan.from);
  cluster.servers.boot(host(5));
}

describe('members whose machines are gone', () => {
  test.each(versions)('are replaced without being observed, on %s', async (version) => {
    const trial = await exampleTrial(trials, 'two of five gone', version);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(trial.breaches).toEqual([]);
    const gone = [host(4), host(5)];
    expect(trial.cluster.actions.filter((action) => gone.includes(action.address))).toEqual([]);
    const stands = Object.entries(standing(trial)).filter(([address]) => !gone.includes(address));
    const wanted = Object.entries(standingAt(trial, trial.plan.to));
    expect(stands).toEqual(wanted.filter(([address]) => !gone.includes(address)));
  });

  test('refuse the run if one answers before its start', async () => {
    const trial = await exampleTrial(trials, 'two of five gone', '3.4.8');
    comeBack(trial);
    expect(await trial.start()).toMatchObject({
      kind: 'refused',
      failure: {
        code: 'not-as-planned',
        message: expect.stringContaining(host(5)) as string,
      },
    });
  });

  test('can’t be restored, and a rollback is refused before any change', async () => {
    const trial = await exampleTrial(trials, 'two of five gone', '3.4.8');
    trial.onRecord = ({ kind }) => {
      if (kind === 'step-done') trial.pauseRequested = true;
    };
    expect(await trial.start()).toMatchObject({ kind: 'paused' });
    trial.pauseRequested = false;
    const taken = trial.cluster.actions.length;
    expect(await trial.rollback()).toMatchObject({ kind: 'refused', failure: { code: 'no-schedule' } });
    expect(trial.cluster.actions).toHaveLength(taken);
    trial.onRecord = () => undefined;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
  });

  test('are asked once between two steps of an outage', async () => {
    const trial = await exampleTrial(trials, 'two of five gone', '3.4.10');
    const asked = vi.spyOn(trial.cluster.platform, 'observeService');
    const counts: number[] = [];
    trial.onRecord = (record) => {
      if (record.kind === 'step-acted') asked.mockClear();
      if (record.kind === 'step-done' && record.gate.leader === null)
        counts.push(asked.mock.calls.filter(([address]) => address === host(5)).length);
    };
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(counts.slice(0, 3)).toEqual([1, 1, 1]);
  });

  test('stop the run if one returns during an outage', async () => {
    const trial = await exampleTrial(trials, 'two of five gone', '3.4.10');
    trial.onRecord = (record) => {
      if (record.kind !== 'step-acted' || record.id !== '1.2') return;
      comeBack(trial);
    };
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'unexpected-server' } });
  });

  test('stop the run if one returns', async () => {
    const trial = await exampleTrial(trials, 'two of five gone', '3.4.8');
    trial.onRecord = (record) => {
      if (record.kind === 'step-acted' && record.id === '1.2') comeBack(trial);
    };
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'unexpected-server' } });
  });
});
