import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { dcosRequest, edits, planFrom } from '../../../test/support/run-model/plan-request.js';
import { proveRest, type RestToProve } from '../../engine/run/prove-rest.js';
import { inThread, proveWhileClientsWrite } from './proving-thread.js';
import { stateAtStart } from '../../planner/stage-state.js';

/** The whole first stage of a replacement. */
function restOf(members: number): RestToProve {
  const change = edits({ replace: [{ old: host(2), new: host(25) }] });
  const request = { ...dcosRequest, current: ensemble(members), change, zookeeper: '3.4.8' };
  const [stage] = planFrom(request).stages;
  if (stage === undefined) throw new Error('the example has a stage');
  const { from, ensemble: to, fresh, fullStop } = stage;
  const stageState = stateAtStart({ from, to, fresh, fullStop, family: '3.4.6', leader: null });
  return { stage, stageState, faults: 1, replicated: ['zookeeper', 'mesos-log'] };
}

test('a worker thread gives the same proof of the rest of a stage', async () => {
  const rest = restOf(3);
  const proved = await inThread(rest);
  expect(proved).toEqual(proveRest(rest));
  expect(proved.kind).toBe('proved');
});

test('an upgrade that removes the program of the thread does not stop a run', async () => {
  const threads: Worker[] = [];
  const rest = restOf(7);
  const proved = await proveWhileClientsWrite(rest, () => {
    const thread = new Worker('/nothing/proving-thread.js');
    threads.push(thread);
    return thread;
  });
  expect(threads).toHaveLength(1);
  expect(proved).toEqual(proveRest(rest));
});
