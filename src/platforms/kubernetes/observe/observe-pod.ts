// The state of a member, from its pod and, while its container runs, from its files.

import type { HostInstance, HostObservation, HostUnknown } from '../../../engine/contract/observation.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import type { SetCluster } from '../cluster-file.js';
import { withWeightsRemedy } from './weighted-pods.js';
import { type SetView, wantedPods, podInName } from '../api/read-set.js';
import { containerInstance } from './container-instance.js';
import { hasHold, hasOldTemplate, isReleasable, podState } from './pod-state.js';
import { isPlannedToStay, type SetHosts, votingPods, whyServersUnread } from './set-hosts.js';

/** The observations of one snapshot begin within this time. */
export const sameMomentMs = 50;

/** `readFiles` asks the running container. Read-only. */
export async function observePod<Observed extends HostObservation>(
  hosts: SetHosts,
  address: Address,
  signal: AbortSignal,
  readFiles: () => Promise<Observed | HostUnknown>,
): Promise<Observed | HostUnknown> {
  const first = await observeOnce(hosts, address, signal, readFiles);
  // A container in a crash loop can end between the answer of the API and the command.
  const hasBroken = first.kind === 'unknown' && (first.cause === 'lost' || first.cause === 'unreachable');
  return hasBroken ? observeOnce(hosts, address, signal, readFiles) : first;
}

/** If no server was read, the ids and full names of the pods are guesses. A list of exactly the voting pods then contradicts nothing. */
export function withComparableList(cluster: SetCluster, service: ServiceObservation): ServiceObservation {
  if (cluster.found.servers !== null || service.ensemble === null) return service;
  const listed = service.ensemble.map(({ address }) => podInName(cluster.kubernetes.statefulSet, address));
  const voters = addressesIn(votingPods(cluster));
  // Only its pod tells who has a name such as 0.0.0.0.
  const fits = listed.length === voters.length && listed.every((pod) => pod === null || voters.includes(pod));
  return fits ? { ...service, ensemble: null } : service;
}

function podInstance(hosts: SetHosts, view: SetView, address: Address): HostInstance {
  const pod = view.pods.get(address);
  const instance = {
    id:
      isPlannedToStay(hosts, address) && pod !== undefined
        ? containerInstance(pod, hosts.found.container)
        : (pod?.metadata.uid ?? ''),
    isOutdated: hosts.kept?.kind !== 'all' && hasOldTemplate(view, address),
  };
  if (pod === undefined || !hasHold(pod)) return instance;
  return { ...instance, hold: isReleasable(pod) ? 'disk-unchanged' : 'disk-changed' };
}

async function observeOnce<Observed extends HostObservation>(
  hosts: SetHosts,
  address: Address,
  signal: AbortSignal,
  readFiles: () => Promise<Observed | HostUnknown>,
): Promise<Observed | HostUnknown> {
  const { view, found } = hosts;
  const unknown = { kind: 'unknown', address } as const;
  const answer = await view(signal, sameMomentMs);
  if (answer.kind === 'failed')
    return { ...unknown, obstacle: 'no-answer', cause: 'api', reason: answer.reason };
  const state = podState(answer.value, address, found.container);
  const instance = podInstance(hosts, answer.value, address);
  switch (state.kind) {
    case 'changes':
      return { ...unknown, obstacle: 'busy', reason: state.reason };
    case 'unreported':
      return { ...unknown, obstacle: 'no-answer', reason: state.reason };
    case 'held':
    case 'absent':
    case 'stuck':
    case 'crashed':
      return {
        ...unknown,
        obstacle: 'stopped',
        reason: state.reason,
        instance,
        isHeld:
          state.kind === 'held' ||
          (state.kind === 'absent' && !wantedPods(answer.value.set).includes(address)),
      };
    case 'runs': {
      if (found.servers === null)
        return {
          ...unknown,
          obstacle: found.isUnanswered === true ? 'no-answer' : 'script-failed',
          reason: whyServersUnread(hosts),
        };
      const files = await readFiles();
      return files.kind === 'unknown' ? files : { ...withWeightsRemedy(files), instance };
    }
  }
}
