// While no container runs, only the state folder tells in which folders the servers keep their data.

import { addressesIn, type Ensemble } from '../../../model/ensemble.js';
import type { FindEarlierFiles } from '../../contract/live-cluster.js';
import { type FoundSet, parseSetFile, type SetCluster } from '../cluster-file.js';

/** Takes the servers and their ids from the newest file that `init` or a run has kept of the same StatefulSet and pods. */
export async function withEarlierServers(
  cluster: SetCluster,
  earlier?: FindEarlierFiles,
): Promise<SetCluster> {
  const { found, kubernetes } = cluster;
  if (earlier === undefined || found.servers !== null || found.unread !== undefined) return cluster;
  const pods = found.pods.map(({ address }) => address);
  for (const { text, finalVoters } of await earlier(pods)) {
    const file = parseSetFile(text, '');
    const known = file.ok ? afterRun(file.value.found, finalVoters) : undefined;
    if (known?.uid !== found.uid || known.servers === null) continue;
    const hasSamePods = known.pods.map(({ address }) => address).join() === pods.join();
    if (hasSamePods && known.container === (kubernetes.container ?? known.container))
      return { ...cluster, found: known };
  }
  return cluster;
}

/** A change of size has given further pods a vote, or has removed pods. Observers stay as they were. */
function afterRun(before: FoundSet | undefined, voters: Ensemble | undefined): FoundSet | undefined {
  if (before === undefined || voters === undefined) return before;
  const pods = before.pods.flatMap((pod) => {
    if (addressesIn(voters).includes(pod.address)) return [{ ...pod, isVoter: true }];
    return pod.isVoter ? [] : [pod];
  });
  return { ...before, pods };
}
