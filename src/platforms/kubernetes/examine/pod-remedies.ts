// The shared checks advise `chown` and edits of zoo.cfg, which end with the pod. These are their remedies on Kubernetes. Pure.

import type { CheckCode } from '../../../engine/contract/check-codes.js';
import { type MemberFinding, type Remedy, withRemedy } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import type { FaultSubject, KnownMessage } from '../../../servers/examine/known-messages.js';
import { rebuildRemedy } from '../../../servers/examine/read-server.js';
import { kubectlLine } from '../api/kubectl.js';
import type { SetPlace } from '../cluster-file.js';

const inChart = (instruction: string): string => `${instruction} in the chart or the manifest`;

const enlarge = 'enlarge its claim, if the storage class allows that';
const giveVolume = inChart('give the volume to the user of the container: set securityContext.fsGroup');
const raiseMemory = inChart('raise the heap and the limit of memory');
const reachPeers =
  'check that the other pods run, that the headless Service publishes addresses that are not Ready, and that no NetworkPolicy blocks them';

/** What helps against a known error in the log of this pod. */
export function remedyInPod(address: Address, { subject }: KnownMessage): Remedy {
  const remedies: Readonly<Record<FaultSubject, Remedy>> = {
    disk: `check its volume. If that is full, ${enlarge}`,
    owner: giveVolume,
    memory: raiseMemory,
    data: rebuildRemedy(address),
    history:
      'keep its claim, and check that the ensemble serves the data that you expect. Only then rebuild this member',
    'own-name': inChart('let the headless Service publish addresses that are not Ready'),
  };
  return subject === undefined
    ? inChart('correct the image, its options or its settings')
    : remedies[subject];
}

const remedyOfCode: Partial<Readonly<Record<CheckCode, string>>> = {
  'data-unwritable': giveVolume,
  'disk-full': enlarge,
  'disk-low': enlarge,
  'peer-unreachable': reachPeers,
  'waits-for-others': reachPeers,
  'files-differ':
    'find out what has changed the file in the pod: the next start of its container can write it again',
  'key-store': inChart('correct the store, its path or its password'),
  'certificate-ends': 'renew the certificate in its Secret, then restart the pods',
  'large-transaction': inChart('raise jute.maxbuffer'),
  'no-answer': inChart('if its log names no cause, raise maxClientCnxns'),
  'unsupported-setting': inChart('change that setting'),
  'not-serving': inChart('correct that'),
  'bad-release': inChart('choose a newer image'),
  'no-autopurge': inChart('set autopurge.purgeInterval'),
  'data-in-tmp': inChart('move the data to a claim'),
  'small-heap': raiseMemory,
  'members-differ': 'give all pods the same template: `succession apply --restart` rolls out the newest one',
  'even-voters': 'change to an odd number of members with `succession apply --replicas`',
};

/** Restarts and rebuilds stay as they are. A member whose cause is not known needs no start: Kubernetes does that. */
export function withPodRemedy(place: SetPlace, container: string, finding: MemberFinding): MemberFinding {
  const { code, effect, host, commands } = finding;
  if (code === 'cause-unknown' && host !== null)
    return withRemedy(finding, `read its log: ${kubectlLine(place, 'logs', host, '-c', container)}`);
  if (effect === 'unchecked' && code === 'files-differ')
    return withRemedy(finding, 'check that `kubectl exec` works for this pod');
  const remedy = remedyOfCode[code];
  return remedy === undefined || commands !== undefined || effect === 'unchecked'
    ? finding
    : withRemedy(finding, remedy);
}
