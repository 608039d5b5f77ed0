import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { examineFor } from '../../engine/observe/member-problems.js';

const trials = trialsFolder();

test('an observer that is not simulated does not keep a run from beginning', async () => {
  const { plan, cluster, signal } = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const list = [{ id: 9, address: 'observer' }];
  const withObserver = { ...plan, observers: { from: list, to: list } };
  const { readiness } = await examineFor(cluster.platform, withObserver, { depth: 'deep' }, signal);
  expect(readiness.kind).toBe('ready');
});
