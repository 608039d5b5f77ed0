import { expect, test } from 'vitest';
import { observerService } from '../../../test/support/run-model/model-observers.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { ListedObserver } from '../contract/observer.js';
import { observerConflicts, observersIn } from './observers.js';
import type { HostObservation } from '../contract/observation.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';

const members = sortedEnsemble(['zk1', 'zk2', 'zk3']);

function listed(id: number): ListedObserver {
  return { id, address: `zk${id}` };
}

/** What each host lists, and who serves as an observer. */
function snapshot(
  lists: Readonly<Record<string, readonly ListedObserver[]>>,
  serving: string,
): ClusterSnapshot {
  const host = (address: string): HostObservation => ({
    kind: 'observed',
    start: 'unsupported',
    address,
    running: true,
    process: 'b/1/1',
    enabled: true,
    serverId: null,
    ensemble: members,
    observers: lists[address] ?? [],
    stamp: null,
    hasData: true,
  });
  const addresses = Object.keys(lists);
  return {
    hosts: new Map(addresses.map((address) => [address, host(address)])),
    services: new Map(
      addresses.map((address) => [address, observerService(address, serving.split(' ').includes(address))]),
    ),
  };
}

test('finds observers in server lists, and observers that serve without being there', () => {
  const seen = snapshot(
    { zk1: [listed(5), listed(4)], zk2: [listed(4)], zk4: [listed(4)], zk6: [listed(6)], zk7: [listed(8)] },
    'zk4 zk6',
  );
  expect(observersIn(seen, members).map(({ address, served }) => `${address} ${served}`)).toEqual([
    'zk4 true',
    'zk5 false',
    'zk6 true',
  ]);
});

test('a plan conflicts with an observer whose address or id it uses', () => {
  const observers = [4, 5].map((id) => ({ ...listed(id), served: true }));
  const plan = (ensemble: typeof members): Parameters<typeof observerConflicts>[0] => ({
    observers: { from: [], to: [] },
    stages: [
      {
        number: 1,
        kind: 'grow',
        method: 'restart',
        from: members,
        ensemble,
        renumbered: [],
        fresh: [],
        fullStop: false,
        reason: '',
        steps: [],
      },
    ],
  });
  expect(observerConflicts(plan(members), observers)).toEqual([]);
  expect(observerConflicts(plan([...members, { id: 6, address: 'zk4' }]), observers)).toHaveLength(1);
  expect(observerConflicts(plan([...members, { id: 5, address: 'zk9' }]), observers)).toEqual([
    expect.stringMatching(/zk9 .*id 5.*zk5/),
  ]);
});
