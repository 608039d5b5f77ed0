// How a StatefulSet gets the policy Parallel, if a recovery can't work under OrderedReady.

import { parallelRemedy } from '../actions/end-pod.js';
import { kubectlLine } from '../api/kubectl.js';
import type { SetCluster } from '../cluster-file.js';

/** Pravega's resource has no value for the policy, and its operator leaves that of an existing StatefulSet as it is. */
export function orderRemedy({ kubernetes: place, found }: SetCluster): string {
  if (found.owner === undefined) return parallelRemedy(place);
  const [set, file] = [`statefulset/${place.statefulSet}`, `${place.statefulSet}-parallel.yaml`];
  const commands = [
    `${kubectlLine(place, 'patch', set, '--dry-run=client', '--type=merge', '--patch={"spec":{"podManagementPolicy":"Parallel"}}', '--output=yaml')} >${file}`,
    kubectlLine(place, 'delete', set, '--cascade=orphan'),
    kubectlLine(place, 'create', `--filename=${file}`),
  ];
  return `pause the operator. Then create the StatefulSet again with the policy Parallel, which stops no pod: ${commands.join(' && ')}`;
}
