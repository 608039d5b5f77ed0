// Gives a leader a new pod.

import type { Address } from '../../../model/ensemble.js';
import { withLimit } from '../../../time/limit.js';
import { awaitNewLeader } from '../../../servers/actions/await-new-leader.js';
import type { Pod } from '../api/objects.js';
import { holdPod, releasePod } from './hold-pod.js';
import { endServer } from './pod-server.js';
import type { PodContext, Unfinished } from './pod-context.js';
import { evict } from './replace-pod.js';

/** Kubernetes starts the container again meanwhile, so a longer wait would end a member that serves. */
const electionLimitMs = 5000;

/**
 * Ends the server some seconds before its pod, and only if the disruption budget allows the eviction. If `kill` fails, the eviction
 * causes the election.
 *
 * During an election, all clients try one server after the other. DNS still has the address of a pod that has just ended, and
 * nothing answers there. kazoo waits for such an address as long as its session lasts (`_connect` in protocol/connection.py).
 * While the pod exists, its closed port refuses each client at once.
 */
export async function evictLeader(
  work: PodContext,
  pod: Pod,
  successors: readonly Address[],
): Promise<Unfinished | null> {
  const { hosts, context } = work;
  const refusal = await evict(work, pod, 'dry-run');
  if (refusal !== null) return refusal;
  await endServer(work);
  await withLimit({ limitMs: electionLimitMs, stop: context.signal }, ({ signal }) =>
    awaitNewLeader(hosts.reach, successors, 'restarting', signal),
  );
  // The kubelet updates the pod while its container starts again. If that happens during an eviction, the API server refuses
  // although the budget allows it (eviction.go in Kubernetes). After `unknown`, the run observes again and repeats the step.
  const end = await evict(work, pod);
  return end === null ? null : { ...end, kind: 'unknown' };
}

/** Where the election can stall. Kubernetes would start a container again, so the pod itself ends, and no new one follows it yet. */
export async function holdLeader(
  work: PodContext,
  pod: Pod,
  awaitSuccessor: () => Promise<Unfinished | null>,
): Promise<Unfinished | null> {
  return (await holdPod(work, pod)) ?? (await awaitSuccessor()) ?? releasePod(work, pod, 'ended');
}
