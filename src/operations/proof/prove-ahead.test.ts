import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import {
  afterAction,
  expectEnd,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { proveRest } from '../../engine/run/prove-rest.js';
import { type Prover, withProver } from './prove-ahead.js';
import { provingThread } from './proving-thread.js';

const trials = trialsFolder();

/**
 * Runs a replacement, and checks each proof against one of the observed state. Returns the number of proofs
 * that the run waited for.
 */
async function proofsWaitedFor(newThread: () => Worker, disturb?: (trial: Trial) => void): Promise<number> {
  const change = edits({ replace: [{ old: host(2), new: host(25) }] });
  const plan = planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change });
  let waited = 0;
  const proveNow: Prover['proveRest'] = async (rest) => {
    waited += 1;
    return proveRest(rest);
  };
  const run = async (prover: Prover): Promise<void> => {
    const checked: Prover['proveRest'] = async (rest) => {
      const proved = await prover.proveRest(rest);
      expect(proved).toEqual(proveRest(rest));
      return proved;
    };
    const trial = await trials.of(plan, { prover: { ...prover, proveRest: checked } });
    disturb?.(trial);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  };
  await withProver(run, newThread, proveNow);
  return waited;
}

test('a run that goes as planned waits only for its first proof', async () => {
  expect(await proofsWaitedFor(provingThread)).toBe(1);
});

test('a state that was not predicted gets its own proof', async () => {
  const waited = await proofsWaitedFor(provingThread, (trial) =>
    afterAction(trial, `seed ${host(25)}`, () => trial.cluster.servers.service.moveLeader(host(1))),
  );
  expect(waited).toBeGreaterThan(1);
});

test('a run continues without the thread', async () => {
  expect(await proofsWaitedFor(() => new Worker('/nothing/proving-thread.js'))).toBeGreaterThan(5);
});
