// What keeps every run on a StatefulSet from stopping a pod. Pure. `status`, a plan, each gate and each action ask this.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Resize } from '../../../model/change/replicas.js';
import { podDeletionAdvice } from '../../../model/data-advice.js';
import { addressesIn } from '../../../model/ensemble.js';
import { needsRemedy } from '../../../model/releases.js';
import { formatList } from '../../../model/wording.js';
import { shortCacheSeconds } from '../../../servers/member/dns-cache.js';
import type { PodContainer } from '../api/objects.js';
import { podsNamedIn, type SetView, wantedPods } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import { ownerWords } from './operators.js';
import { hasOldTemplate, outdatedPods } from './pod-state.js';
import { votingPods } from './set-hosts.js';
import { resizeObstacle } from './resize-obstacles.js';
import { kubectlLine, noAnswerRemedy } from '../api/kubectl.js';

type SetRule = (cluster: SetCluster, view: SetView) => MemberFinding | null;

export function setObstacles(
  cluster: SetCluster & { readonly resize?: Resize },
  view: SetView,
): readonly MemberFinding[] {
  const { resize } = cluster;
  const ofLists =
    resize === undefined ? [otherSize, otherNames, ownRollout] : [() => resizeObstacle(resize, view)];
  const rules: readonly SetRule[] = [newOwner, unreadServers, ...ofLists, noClaim, endlessCache];
  return rules.flatMap((rule) => rule(cluster, view) ?? []);
}

/** Why the next pod of a member would have another server list, or other data, than the run expects. */
export function nextPodObstacle(cluster: SetCluster, view: SetView): MemberFinding | null {
  return otherSize(cluster, view) ?? otherNames(cluster, view) ?? noClaim(cluster, view);
}

/** ../under-operator.ts guards a run only if the StatefulSet had its owner when the run began. */
const newOwner: SetRule = ({ found }, { set }) => {
  const owner = set.metadata.ownerReferences.find(({ controller }) => controller);
  if (owner === undefined || found.owner !== undefined) return null;
  return memberFinding(
    'operator-owned',
    null,
    `the StatefulSet now belongs to ${ownerWords(owner)}, whose operator can stop pods`,
    'pause that operator, and take its entry out of the ownerReferences of the StatefulSet until the run has ended',
  );
};

const unreadServers: SetRule = ({ found: { unread, isUnanswered, container } }) => {
  if (unread === undefined) return null;
  const seen = `no server was read in the container ${container}: ${unread}`;
  return isUnanswered === true
    ? memberFinding('no-answer', null, seen, noAnswerRemedy)
    : memberFinding(
        'no-shell',
        null,
        seen,
        'a change needs an image with /bin/sh, and the right to use pods/exec. If the server runs in another container, name that in kubernetes.container',
      );
};

/** The remedy for pods and server lists that do not fit. */
export const sizeRemedy =
  'if a run of --replicas is open, resume it. If it was abandoned, end it with --replicas and one of the two sizes. If the size was changed by hand and no pod has restarted since, undo that change in the chart. Otherwise read `succession help kubernetes without-the-run` before you delete a pod';

function sizeRemedyFor(cluster: SetCluster): string {
  const { owner } = cluster.found;
  return owner === undefined
    ? sizeRemedy
    : `if a run is open, set the size in ${ownerWords(owner)} back to ${votingPods(cluster).length}, and pause its operator when the StatefulSet has that size. Otherwise let the operator finish its change`;
}

const otherSize: SetRule = (cluster, { set, pods }) => {
  const [voters, wanted] = [addressesIn(votingPods(cluster)), wantedPods(set)];
  const all = [...new Set([...wanted, ...pods.keys()])];
  if (all.length === voters.length && voters.every((voter) => wanted.includes(voter))) return null;
  const seen = `the StatefulSet has replicas: ${wanted.length} and ${pods.size} pods, but the voters are ${formatList(voters)}`;
  return memberFinding('other-list', null, seen, sizeRemedyFor(cluster));
};

/** A list in a ConfigMap does not show here. */
const otherNames: SetRule = (cluster, view) => {
  const { set, pods } = view;
  const next = podsNamedIn(set.metadata.name, set.spec.template.spec);
  const [odd] = [...pods].filter(
    ([address, { spec }]) =>
      hasOldTemplate(view, address) && podsNamedIn(set.metadata.name, spec).join() !== next.join(),
  );
  if (odd === undefined) return null;
  const seen = `the new template names ${formatList(next) || 'no pod'}, and that of ${odd[0]} names other pods, so a restart would change the server list`;
  return memberFinding('other-list', null, seen, sizeRemedyFor(cluster));
};

/** A rollout waits for a pod that a run holds. An operator's resource has no value for the update strategy. */
function rolloutRemedy({ kubernetes: place, found }: SetCluster): string {
  const wait = 'wait for the end of that rollout';
  if (found.owner === undefined)
    return `${wait}. If it is stuck, set the update strategy OnDelete in the chart`;
  const patch = JSON.stringify({ spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } });
  const halt = kubectlLine(
    place,
    'patch',
    'statefulset',
    place.statefulSet,
    '--type=merge',
    `--patch=${patch}`,
  );
  return `${wait}. If it is stuck, or a run holds a pod, pause the operator, and set OnDelete until the run has ended: ${halt}`;
}

const ownRollout: SetRule = (cluster, view) => {
  const old = outdatedPods(view);
  if (view.set.spec.updateStrategy.type === 'OnDelete' || old.length === 0) return null;
  return memberFinding(
    'rollout',
    null,
    `the StatefulSet rolls out a new template by itself, and will still stop ${formatList(old)}`,
    rolloutRemedy(cluster),
  );
};

const noClaim: SetRule = ({ found: { container, servers } }, { set, pods }) => {
  if (servers === null) return null;
  const templated = set.spec.volumeClaimTemplates.map(({ metadata }) => metadata.name);
  const specs = [set.spec.template.spec, ...[...pods.values()].map(({ spec }) => spec)];
  const lost = [servers.dataDirectory, servers.dataLogDirectory].find((folder) =>
    specs.some(({ containers }) => {
      const mount = mountOf(
        containers.find(({ name }) => name === container),
        `${folder}/version-2`,
      );
      return !templated.includes(mount?.name ?? '');
    }),
  );
  if (lost === undefined) return null;
  const seen = `${lost} is on no claim of the StatefulSet, so each new pod starts without its data`;
  return memberFinding('no-claim', null, seen, 'turn persistence on in the chart');
};

/** The mount with the longest path that contains `path`. */
export function mountOf(
  container: PodContainer | undefined,
  path: string,
): PodContainer['volumeMounts'][number] | undefined {
  return container?.volumeMounts
    .filter(({ mountPath }) => `${path}/`.startsWith(`${mountPath.replace(/\/+$/, '')}/`))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length)[0];
}

/** Each new pod has a new address, which the others would never learn. */
const endlessCache: SetRule = ({ kubernetes, found: { servers } }, { set }) => {
  if (servers === null) return null;
  const { version, cacheSeconds } = servers;
  if (version !== '' && needsRemedy([version], 'restart-for-address'))
    return memberFinding(
      'unsupported-setting',
      null,
      `ZooKeeper ${version} never learns the address of a new pod`,
      `set the newest image of that series in the chart, with the update strategy OnDelete. Then end all pods at once, which is an outage. ${podDeletionAdvice(kubectlLine(kubernetes, 'delete', 'pod', ...wantedPods(set)))}`,
    );
  if (cacheSeconds >= 0 && cacheSeconds <= shortCacheSeconds) return null;
  const time = cacheSeconds < 0 ? 'for ever' : `for ${cacheSeconds} s`;
  return memberFinding(
    'unsupported-setting',
    null,
    `Java keeps the address of a name ${time}, so the members would not find a new pod`,
    'set networkaddress.cache.ttl to 30 or less in the image',
  );
};
