// What a gate requires of the StatefulSet and its pods, besides what it requires of the servers.

import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { SetView } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import { setObstacles } from './set-obstacles.js';
import { awaitsFirstProbe } from './first-probe.js';
import { isReady, podState } from './pod-state.js';
import type { SetHosts } from './set-hosts.js';
import { crashLoopRestarts } from './pod-findings.js';

/** Between two questions of a gate to the API server. Each action asks again before it stops a pod. */
const pollMs = 2000;

export function podConditions(
  hosts: SetHosts,
): (moment: GateMoment, signal: AbortSignal) => Promise<readonly Condition[]> {
  const firstSeen = new Map<string, number>();
  return async (moment, signal) => {
    const answer = await hosts.view(signal, pollMs);
    if (answer.kind === 'failed')
      return [{ ...statefulSet, state: 'wait', seen: answer.reason, failureCode: null }];
    const view = answer.value;
    for (const { metadata } of view.pods.values())
      if (!firstSeen.has(metadata.uid)) firstSeen.set(metadata.uid, view.nowMs);
    return [
      ...setObstacles(hosts, view)
        .slice(0, 1)
        .map(({ seen, remedy }): Condition => ({
          ...statefulSet,
          state: 'alarm',
          seen,
          remedy,
          failureCode: 'unexpected-configuration',
        })),
      readyCondition(hosts, view, moment),
      ...(moment.expectation.elects === true ? cacheConditions(hosts, view, moment, firstSeen) : []),
    ];
  };
}

const statefulSet = { code: 'statefulset', label: 'StatefulSet as planned', about: [] };

/**
 * A disruption budget refuses the next eviction until the pods are Ready. In a change of size, a new pod can have to wait for
 * its quorum. Its probe can need that quorum too, so the gate gives such a pod only the time for its first probe.
 */
function readyCondition({ found, resize }: SetHosts, view: SetView, { expectation }: GateMoment): Condition {
  const name = { code: 'pods-ready', label: 'pods Ready' };
  const about = expectation.running.filter((address) =>
    expectation.serving.includes(address)
      ? !isReady(view.pods.get(address))
      : resize !== undefined && awaitsFirstProbe(view, address),
  );
  for (const address of about) {
    const state = podState(view, address, found.container);
    if (state.kind === 'crashed' && state.restarts >= crashLoopRestarts)
      return {
        ...name,
        about: [address],
        state: 'alarm',
        seen: `${address}: ${state.reason}`,
        failureCode: 'member-down',
      };
  }
  return about.length === 0
    ? { ...name, about, state: 'pass', seen: 'all Ready', failureCode: null }
    : { ...name, about, state: 'wait', seen: `${formatList(about)} not Ready`, failureCode: null };
}

/**
 * A new pod has a new address. A member that still has the former one in its cache, or gets it from DNS, needs `initLimit` to
 * find a leader there. The clock of this machine can be behind, so a pod is at least as old as this process knows it.
 */
function cacheConditions(
  { found, kubernetes }: SetCluster,
  view: SetView,
  { expectation }: GateMoment,
  firstSeen: ReadonlyMap<string, number>,
): readonly Condition[] {
  const cacheMs = ((found.servers?.cacheSeconds ?? 0) + kubernetes.dnsSeconds) * 1000;
  const leftMsOf = (address: Address): number => {
    const pod = view.pods.get(address);
    if (pod === undefined) return 0;
    const own = pod.status.containerStatuses.find(({ name }) => name === found.container);
    // A new container keeps the address of its pod.
    const startedMs =
      Date.parse(own?.lastState.terminated?.startedAt ?? own?.state.running?.startedAt ?? '') || Infinity;
    return Math.min(startedMs, firstSeen.get(pod.metadata.uid) ?? view.nowMs) + cacheMs - view.nowMs;
  };
  const about = expectation.serving.filter((address) => leftMsOf(address) > 0);
  // A single member has no peer.
  if (about.length === 0 || expectation.serving.length < 2) return [];
  const seen = `${Math.ceil(Math.max(...about.map(leftMsOf)) / 1000)} s left`;
  return [
    {
      code: 'name-caches',
      label: 'former addresses out of all caches',
      about,
      state: 'wait',
      seen,
      failureCode: null,
    },
  ];
}
