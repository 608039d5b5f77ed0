import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { done, trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { EngineHost } from '../run/run.js';
import { objection } from './take-step.js';

const trials = trialsFolder();
const outage = { kind: 'stop', host: 'b', reason: '', failureTolerance: -1 } as PlannedStep;

/** A stage of a run, with steps of these failure tolerances. */
function stage(number: number, failureTolerances: readonly number[]): Stage {
  return {
    number,
    fullStop: false,
    steps: failureTolerances.map((failureTolerance) => ({ failureTolerance })),
  } as unknown as Stage;
}

test('slow writes are no outage', () => {
  const plan = { stages: [stage(1, [1])] };
  const probe = { unavailableMs: 40_000, interruptedMs: 4000 };
  const host = {
    settings: { unavailableBudgetMs: 35_000 },
    writeProbe: { read: () => probe },
    log: { state: () => ({ plan, stages: [], undoes: null, sessionAt: 0 }) },
  } as unknown as EngineHost;
  const step = { ...outage, failureTolerance: 1 };
  expect(objection(host, stage(1, [1]), step, [step])).toBeNull();
  probe.interruptedMs = 36_000;
  expect(objection(host, stage(1, [1]), step, [step])).toMatchObject({ code: 'budget-spent' });
});

test('an outage is allowed only in the stage for which the plan predicts it', () => {
  const stages = [stage(1, [1, -1]), stage(2, [1, 1])] as const;
  const host = {
    settings: { unavailableBudgetMs: 0 },
    writeProbe: { read: () => ({ unavailableMs: 0 }) },
    log: { state: () => ({ plan: { stages }, stages: [], undoes: null, sessionAt: 0 }) },
  } as unknown as EngineHost;
  expect(objection(host, stages[0], outage, [outage])).toBeNull();
  expect(objection(host, stages[1], outage, [outage])).toMatchObject({ code: 'no-schedule' });
});

test('no member stops if another one has failed while the run checked its lock', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const { servers } = trial.cluster;
  const outgoing = trial.plan.stages[0]?.steps.find(({ kind }) => kind === 'stop')?.host;
  const other = trial.plan.from.find(({ address }) => address !== outgoing && address !== servers.leader);
  // This record follows the gate before the stop. A lock check waits 3 s for a silent member.
  trial.onRecord = ({ kind }) => {
    if (kind !== 'stage-started') return;
    servers.halt(other?.address ?? '');
    servers.advance(3000);
  };
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
  expect([done(trial), trial.breaches]).toEqual([[], []]);
});
