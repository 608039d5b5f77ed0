import { expect, test } from 'vitest';
import { planFor } from '../../../test/support/run-model/model-plans.js';
import { expectEnd, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { wayBack } from './way-back.js';

const trials = trialsFolder();

function newSetting() {
  const plan = planFor('all members restarted', '3.8.0');
  return trials.of({
    ...plan,
    stages: plan.stages.map((stage) => ({ ...stage, settings: { maxClientCnxns: '70' } })),
  });
}

test('a finished run offers the former settings', async () => {
  const trial = await newSetting();
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(wayBack(await trial.state()).commands?.[0]?.command).toContain(
    'apply --restart --set maxClientCnxns=FORMER_VALUE',
  );
});

test('a rollback does not wait for the member that its setting keeps out', async () => {
  const trial = await newSetting();
  const { servers, trouble, actions } = trial.cluster;
  trouble.mishap = (action) => {
    if (action.kind === 'restart') servers.server(action.address).isolated = action.change.kind === 'set';
    return null;
  };
  expect(await trial.start()).toMatchObject({ kind: 'stopped' });
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expect(actions.slice(1)).toMatchObject(
    ['stop', 'restart'].map((kind) => ({ kind, address: actions[0]?.address })),
  );
  expectEnd(trial);
});
