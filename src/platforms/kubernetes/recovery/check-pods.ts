// Finds what would make a recovery fail on these pods, before any of them stops.

import {
  hostProblem,
  hostHint,
  type HostProblem,
  defectProblem,
} from '../../../engine/contract/host-problem.js';
import { type Address, addressesIn, describeEnsemble, sameEnsemble } from '../../../model/ensemble.js';
import { conditionOf, hasNoPath } from '../../../model/member-condition.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { formatList } from '../../../model/wording.js';
import type { DiskContent } from '../../../servers/storage/disk/disk-content.js';
import {
  lastingCauses,
  loggedCauses,
  checkClientPort,
  checkSpace,
  lacksSnapshot,
} from '../../../servers/recovery/preflight/check-target.js';
import type { AnsweringHost } from '../../../servers/recovery/preflight/host-state.js';
import { deletePod } from '../actions/end-pod.js';
import { orderRemedy } from './order-remedy.js';
import { proveReturn } from '../admission/prove-return.js';
import { kubectlLine, dryRunWords, requestRemedy } from '../api/kubectl.js';
import type { SetView } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import { checkRebuild } from '../examine/check-steps.js';
import { readLogErrors } from '../observe/pod-log.js';
import { setObstacles, sizeRemedy } from '../observe/set-obstacles.js';
import { awaitedBefore, hasOldTemplate, isReady, podState } from '../observe/pod-state.js';
import { keepListsWithData } from '../actions/list-file.js';
import { lacksOwnId } from '../observe/dynamic-list.js';
import { modelAmong, noModel } from './recovered-list.js';
import { type SetHosts, votingPods } from '../observe/set-hosts.js';
import type { StatefulSetContext } from '../actions/pod-disks.js';

const wholeSet = 'the StatefulSet';

/** What the objects alone show. Pure. */
export function setProblems(cluster: SetCluster, view: SetView): readonly HostProblem[] {
  const { found } = cluster;
  const [obstacle] = setObstacles(cluster, view);
  if (obstacle !== undefined) return [defectProblem(obstacle)];
  const others = found.pods.filter(({ isVoter }) => !isVoter).map(({ address }) => address);
  // A recovery takes pods that have gone out of a dynamic list.
  if (others.length > 0 && !keepListsWithData(cluster, view))
    return [hostProblem(wholeSet, `a server list names ${formatList(others)} besides its pods`, sizeRemedy)];
  const faults = addressesIn(votingPods(cluster)).flatMap(
    (address) => stateProblem(cluster, view, address) ?? [],
  );
  if (faults.length > 0 || found.servers !== null) return faults;
  return [
    hostProblem(
      wholeSet,
      'no server runs, and the state folder has no record of their data folders',
      'use the state folder in which `succession init` has run, or repeat the command at a moment when a container runs',
    ),
  ];
}

function stateProblem(cluster: SetCluster, view: SetView, address: Address): HostProblem | null {
  const state = podState(view, address, cluster.found.container);
  switch (state.kind) {
    case 'runs':
    case 'crashed':
    case 'held':
      return null;
    case 'changes':
      return hostProblem(address, state.reason, 'wait for that, and repeat the command');
    case 'unreported':
      return hostProblem(address, state.reason, 'bring the node back first');
    case 'stuck': {
      const describe = kubectlLine(cluster.kubernetes, 'describe', 'pod', address);
      return hostProblem(
        address,
        state.reason,
        `new data would not change that. Correct what this shows: ${describe}`,
      );
    }
    case 'absent':
      return hostProblem(
        address,
        `${state.reason}. Without a pod to hold, the member could start in the middle of the recovery`,
        awaitedBefore(view, address).length > 0
          ? orderRemedy(cluster)
          : 'wait until the StatefulSet has created it',
      );
  }
}

/**
 * Under `OrderedReady`, the second new pod comes only when the first is Ready, which has no quorum then. Only a server that
 * runs without serving shows whether the readiness probe allows that. Pure.
 */
export function orderProblems(
  cluster: SetCluster,
  { set, pods }: SetView,
  services: readonly ServiceObservation[],
): readonly HostProblem[] {
  if (set.spec.podManagementPolicy === 'Parallel' || services.length === 1) return [];
  const idle = services
    .filter((report) => conditionOf({ report }).kind === 'runs-without-serving')
    .map(({ address }) => address);
  if (idle.some((address) => isReady(pods.get(address)))) return [];
  const [first] = idle;
  if (first === undefined)
    return [
      hostHint(
        'The StatefulSet',
        'has the policy OrderedReady, so its first new pod must become Ready without a quorum',
        'if the readiness probe needs a quorum, first change the policy to Parallel',
      ),
    ];
  const seen =
    'the pod is not Ready while its server has no quorum. Under OrderedReady, no second pod would follow the first new one';
  return [
    hostProblem(
      first,
      seen,
      `if the pod has only just started, repeat the command. Otherwise ${orderRemedy(cluster)}`,
    ),
  ];
}

/** The rights of a rebuild, and a dry run of the deletion. Changes nothing. */
export async function requestProblems(
  { hosts, signal }: StatefulSetContext,
  view: SetView,
): Promise<readonly HostProblem[]> {
  const api = { place: hosts.kubernetes, signal };
  const faults = await Promise.all(
    [...view.pods].map(async ([address, pod]) => {
      const ofRebuild = (await checkRebuild(hosts, view, address, api)).filter(({ kind }) => kind !== 'hint');
      if (ofRebuild.length > 0) return ofRebuild;
      const tried = await deletePod(api, pod, 'dry-run');
      return tried.kind === 'answered'
        ? []
        : [hostProblem(address, dryRunWords('its deletion', tried), requestRemedy(tried))];
    }),
  );
  return faults.flat();
}

/** All pods are held at one time, and then created again. Changes nothing. */
export function proveReturnOfAll(
  { hosts, signal }: StatefulSetContext,
  view: SetView,
): Promise<readonly HostProblem[]> {
  const all = [...view.pods.keys()];
  return proveReturn(
    hosts,
    view,
    { replaced: all, held: [all], added: [] },
    { place: hosts.kubernetes, signal },
  );
}

/** Such a server could lead a quorum of which the operator is not told. */
function checkPath({ address, service }: AnsweringHost): readonly HostProblem[] {
  if (!hasNoPath(conditionOf({ report: service }))) return [];
  const remedy = 'make `kubectl port-forward` work for this pod';
  return [hostProblem(address, `its client port can't be reached: ${service.evidence}`, remedy)];
}

/** Why a container that has crashed could do so with new data too. Read-only. */
export async function crashProblems(
  { hosts, signal }: StatefulSetContext,
  view: SetView,
  address: Address,
  causes: Parameters<typeof loggedCauses>[2],
): Promise<readonly HostProblem[]> {
  const { found, kubernetes: place } = hosts;
  const state = podState(view, address, found.container);
  if (state.kind !== 'crashed') return [];
  if (state.isOutOfMemory || state.container !== found.container)
    return [
      hostProblem(
        address,
        `${state.reason}. New data need not change that`,
        'correct that in the chart. If its data are the cause, add --ignore-logs',
      ),
    ];
  const log = await readLogErrors({ place, signal }, address, state.container);
  if (log.kind === 'failed' && log.cause === 'no-answer')
    return [
      hostProblem(
        address,
        `its log was not read: ${log.reason}`,
        `${requestRemedy(log)}. To go on without the log, add --ignore-logs`,
      ),
    ];
  // A recovery gives the pod a list that has it.
  const isCured = (error: string): boolean => keepListsWithData(hosts, view) && lacksOwnId.test(error);
  const errors = log.kind === 'answered' ? log.value.filter((error) => !isCured(error)) : [];
  return loggedCauses(
    address,
    { name: 'the log of its container', errors },
    causes,
    () => 'correct that in the chart',
  );
}

/** Whether each new pod could start with these data. Read-only. */
export async function newPodProblems(
  { hosts, signal }: StatefulSetContext,
  view: SetView,
  survivors: readonly AnsweringHost[],
  source: { readonly content: DiskContent; readonly ignoresLogs: boolean },
): Promise<readonly HostProblem[]> {
  const { cluster } = hosts;
  const reach = { ...hosts, signal };
  const causes = lastingCauses(reach, source);
  // A second pod has no zoo.cfg.
  const zooCfg = survivors.find(({ server }) => server.files !== null)?.server.files?.zooCfg.text ?? '';
  const ofPods = await Promise.all(
    survivors.map(async (host) => [
      ...checkPath(host),
      ...checkClientPort(host),
      ...checkSpace(host, source.content),
      ...lacksSnapshot(reach, host, zooCfg, source.content),
      ...(source.ignoresLogs ? [] : await crashProblems({ hosts, signal }, view, host.address, causes)),
    ]),
  );
  const old = [...view.pods.keys()].filter((address) => hasOldTemplate(view, address));
  const writesLists = keepListsWithData(hosts, view);
  const ofLists = survivors.flatMap(({ address, server: { ensemble } }) =>
    ensemble === null ||
    ensemble.length === 0 ||
    sameEnsemble(ensemble, cluster.ensemble) ||
    (writesLists &&
      ensemble.every((member) => hosts.found.pods.some((pod) => pod.address === member.address)))
      ? []
      : [
          hostProblem(
            address,
            `its server list has ${describeEnsemble(ensemble)}, but the pods are ${describeEnsemble(cluster.ensemble)}`,
            sizeRemedy,
          ),
        ],
  );
  const ofTemplate =
    old.length === 0
      ? []
      : [
          hostHint(
            formatList(old),
            'will get the new template of the StatefulSet',
            'Succession has not checked that one',
          ),
        ];
  const servers = survivors.map(({ server }) => server);
  return [
    ...ofLists,
    ...(writesLists ? [dynamicListProblem(hosts, servers)] : []),
    ...ofPods.flat(),
    ...ofTemplate,
  ];
}

/** A hint, unless the list can't be made. */
function dynamicListProblem(hosts: SetHosts, servers: readonly AnsweringHost['server'][]): HostProblem {
  if (modelAmong(hosts, servers) === undefined) return hostProblem(wholeSet, noModel.seen, noModel.remedy);
  const seen = `gets the dynamic server list ${describeEnsemble(hosts.cluster.ensemble)}`;
  const gone = hosts.found.pods.filter(({ isVoter }) => !isVoter).map(({ address }) => address);
  return hostHint(
    'Each pod',
    seen,
    gone.length === 0
      ? 'all of them vote'
      : `the claims of ${formatList(gone)} are not read, and writes that only they have will be missing`,
  );
}
