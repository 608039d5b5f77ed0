import { describe, expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { Platform } from '../contract/platform.js';
import { takeSnapshot } from '../observe/cluster-snapshot.js';
import { runningWithoutService } from '../observe/idle-members.js';

const trials = trialsFolder();
const crashing = host(2);

test.each([
  ['does not follow', 1, [crashing]],
  ['follows behind a firewall', 2, []],
  ['is not known, because the host of the leader sees no sockets', 0, []],
])('without mntr, a member with a process and a closed port %s', async (_, learners, idle) => {
  const { cluster } = await exampleTrial(trials, 'a member rebuilt', '3.8.0');
  cluster.trouble.service = (seen) =>
    seen.address === crashing ? { ...seen, port: 'refused', mode: null } : { ...seen, syncedFollowers: null };
  const platform: Platform = {
    ...cluster.platform,
    observeHost: async (address, signal, questions) => ({
      ...(await cluster.platform.observeHost(address, signal)),
      ...(questions?.learners === true && address === host(3) ? { learners } : {}),
    }),
  };
  const members = [1, 2, 3].map((last) => host(last));
  const snapshot = await takeSnapshot(platform, members, new AbortController().signal);
  expect(runningWithoutService(snapshot, members)).toEqual(idle);
});

describe('a member that is down by the plan', () => {
  test.each([
    ['until its first step does not stop the run', false, { kind: 'finished' }],
    ['after its fence stops the run', true, { failure: { code: 'unexpected-server' } }],
  ])('and opens its port %s', async (_, isAfter, end) => {
    const trial = await exampleTrial(trials, 'a lost member replaced', '3.8.0');
    const { trouble, actions } = trial.cluster;
    trouble.service = (seen) =>
      seen.address === crashing && actions.some(({ address }) => address === crashing) === isAfter
        ? { ...seen, port: 'open' }
        : seen;
    expect(await trial.start()).toMatchObject(end);
    expect(trial.breaches).toEqual([]);
  });

  test.each(['boot', 'halt'] as const)('is replaced after a %s during the first gate', async (change) => {
    const trial = await exampleTrial(trials, 'a lost member replaced', '3.8.0');
    const { servers } = trial.cluster;
    if (change === 'halt') servers.boot(crashing);
    servers.advance(30_000);
    const inner = { ...trial.cluster.platform };
    let looks = 0;
    // The first look is that of the preflight.
    Object.assign(trial.cluster.platform, {
      observeHost: async (address: string, signal: AbortSignal) => {
        const seen = await inner.observeHost(address, signal);
        if (address === crashing && ++looks === 2) {
          servers[change](crashing);
          servers.advance(30_000);
        }
        return seen;
      },
    });
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(trial.breaches).toEqual([]);
  });
});
