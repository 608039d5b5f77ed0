import { expect, test } from 'vitest';
import { setObject } from '../../../../test/support/kubernetes-objects.js';
import { claimedPod, standInSet } from '../../../../test/support/stand-in-set.js';
import type { Platform } from '../../../engine/contract/platform.js';
import type { RecoveryContext } from '../../../servers/recovery/recovery-driver.js';
import { holdKey } from '../observe/pod-state.js';
import { podDriver } from './pod-driver.js';

// If the leader ended first, zk-1 could join the next election and take the data of the empty majority.
test('after two lost claims, no serving pod is deleted until the survivor has ended', async () => {
  const modes = new Map([
    ['zk-0', 'follower'],
    ['zk-1', null],
    ['zk-2', 'leader'],
  ]);
  const targets = [...modes.keys()];
  const hold = { finalizers: [holdKey], annotations: { [holdKey]: 'ours' } };
  const { hosts, signal, say, changes } = standInSet(
    setObject(),
    targets.map((pod) => claimedPod(pod, {}, hold)),
  );
  const platform = {
    observeService: async (address: string) => ({ address, mode: modes.get(address) }),
  } as unknown as Platform;
  const work = {
    hosts: { signal, say, run: 'ours' },
    recovery: { takesOver: [] },
    targets,
  } as unknown as RecoveryContext;

  await podDriver(hosts, platform).stop(work);

  expect(changes()).toEqual([expect.stringMatching(/^delete .*pods\/zk-1 /)]);
});
