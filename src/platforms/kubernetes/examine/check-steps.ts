// Finds out before a run whether Kubernetes would allow its steps. The API server tries each request as a dry run.

import * as z from 'zod';
import type { PlannedSteps } from '../../../engine/contract/examination.js';
import { hostProblem, hostHint, type HostProblem } from '../../../engine/contract/host-problem.js';
import { setAsideAdvice } from '../../../model/data-advice.js';
import { missingFrom } from '../../../model/change.js';
import type { Address } from '../../../model/ensemble.js';
import { hazardWords } from '../../../model/releases.js';
import { formatList } from '../../../model/wording.js';
import {
  deletePod,
  evictPod,
  evictionRemedy,
  holdRightsRemedy,
  orderedReadyProblem,
} from '../actions/end-pod.js';
import { fullStopProblem } from '../actions/full-stop.js';
import { holdVersionProblems } from '../admission/hold-version.js';
import { secondPodProblem, secondPodName } from '../actions/second-pod.js';
import { proveReturn } from '../admission/prove-return.js';
import { type ApiReach, askApi, type ApiFailure, dryRunWords, requestRemedy } from '../api/kubectl.js';
import { podsNamedIn, type SetView, wantedPods, claimsRemedy } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import { hasOldTemplate, isReady, isReleasable, podState } from '../observe/pod-state.js';
import { recoveryHoldProblem } from '../actions/recovery-hold.js';
import type { HeldPods } from './held-pods.js';
import { claimsOf } from '../observe/pod-findings.js';
import { rebuildOf, spell } from '../../../engine/contract/next-command.js';

/** `kept`: the pods whose containers restart. Changes nothing. */
export async function checkPodSteps(
  cluster: SetCluster,
  view: SetView,
  { stages, halfDone }: PlannedSteps,
  signal: AbortSignal,
  held: HeldPods | null = null,
  kept: readonly Address[] = [],
): Promise<readonly HostProblem[]> {
  const api = { place: cluster.kubernetes, signal };
  const steps = stages.flatMap((stage) => stage.steps);
  const other = steps.find(
    ({ kind }) => !['stop', 'fence', 'install', 'start', 'restart', 'update'].includes(kind),
  );
  if (other !== undefined)
    return [
      hostProblem(
        other.host,
        `the plan has the step ${other.kind}, which no pod can take`,
        'plan a restart or a rebuild instead',
      ),
    ];
  const added = stages.flatMap(({ from, ensemble }) => missingFrom(from, ensemble));
  const leaving = stages.flatMap(({ from, ensemble }) => missingFrom(ensemble, from));
  const evicted = steps.filter(
    ({ kind, host }) => kind === 'restart' || ![...added, ...leaving].includes(host),
  );
  const pods = [...new Set(evicted.map(({ host }) => host))];
  const rebuilt = stages.flatMap(({ fresh }) => fresh).filter((address) => !added.includes(address));
  const replaced = pods.filter((pod) => !kept.includes(pod));
  const problems = await Promise.all([
    added.length + leaving.length === 0
      ? []
      : checkResize(cluster, view, { added, isBegun: halfDone !== undefined }, signal),
    ...pods.map((address) =>
      checkStop(
        cluster,
        view,
        address,
        { isFirst: address === steps[0]?.host, isRebuilt: rebuilt.includes(address) },
        api,
      ),
    ),
    ...rebuilt.map((address) => checkRebuild(cluster, view, address, api)),
    held === null ? [] : checkHold(view, held, api),
    replaced.length + added.length === 0
      ? []
      : proveReturn(cluster, view, { replaced, held: rebuilt.map((address) => [address]), added }, api),
  ]);
  return [...problems.flat(), ...imageHints(cluster, view, replaced), ...retentionHints(view, leaving)];
}

async function checkResize(
  cluster: SetCluster,
  view: SetView,
  { added: all, isBegun }: { readonly added: readonly Address[]; readonly isBegun: boolean },
  signal: AbortSignal,
): Promise<readonly HostProblem[]> {
  const { metadata, spec } = view.set;
  const added = all.filter((pod) => !view.pods.has(pod));
  if (!isBegun && podsNamedIn(metadata.name, spec.template.spec).join() !== wantedPods(view.set).join())
    return [
      hostProblem(
        'the StatefulSet',
        'the variables and commands of its template do not name exactly its pods, so the run could not see which server list a new pod gets',
        'let the chart write the names of all members into a variable, and roll that out with --restart',
      ),
    ];
  if (added.length === 0) return [];
  const claims = await claimsOf(cluster, view, (pod) => added.includes(pod), signal);
  if (claims.kind === 'failed') return [hostProblem('the StatefulSet', claims.reason, claimsRemedy(claims))];
  if (claims.value.length === 0) return [];
  return [
    hostProblem(
      formatList(added),
      `a new member would start with the old data of ${formatList(claims.value)}, and could win an election with them`,
      setAsideAdvice('claims', formatList(claims.value)),
    ),
  ];
}

/** Only the first step meets the present state. A later one comes when the pods before it are Ready. */
async function checkStop(
  { found }: SetCluster,
  view: SetView,
  address: Address,
  { isFirst, isRebuilt }: { readonly isFirst: boolean; readonly isRebuilt: boolean },
  api: ApiReach,
): Promise<readonly HostProblem[]> {
  const state = podState(view, address, found.container);
  if (state.kind === 'unreported') return [hostProblem(address, state.reason, 'bring the node back first')];
  const ofRecovery = recoveryHoldProblem(view, address);
  if (ofRecovery !== null) return [ofRecovery];
  const pod = view.pods.get(address);
  if (pod !== undefined && state.kind === 'held' && !isRebuilt && !isReleasable(pod))
    return [
      hostProblem(
        address,
        `${state.reason}, and can have erased a part of its data`,
        `finish its rebuild: ${spell(rebuildOf([address]))}`,
      ),
    ];
  const order = isFirst ? orderedReadyProblem(view, address) : null;
  if (order !== null) return [order];
  if (pod === undefined || (isRebuilt && !isReady(pod))) return [];
  const tried = await evictPod(api, pod, 'dry-run');
  if (tried.kind === 'answered' || (tried.cause === 'too-many-requests' && !isFirst)) return [];
  return [
    hostProblem(address, dryRunWords('its eviction', tried), evictionRemedy(api.place, pod, tried, view)),
  ];
}

export async function checkRebuild(
  cluster: SetCluster,
  view: SetView,
  address: Address,
  api: ApiReach,
): Promise<readonly HostProblem[]> {
  const pod = view.pods.get(address);
  if (pod === undefined)
    return [
      hostProblem(
        address,
        'the pod does not exist, so it can’t be held',
        'wait until the StatefulSet has created it',
      ),
    ];
  const second = secondPodName(address);
  const rights: readonly Right[] = [
    { verb: 'patch', name: address },
    { verb: 'delete', name: address },
    { verb: 'delete', name: second },
    { verb: 'create', name: second, subresource: 'exec' },
  ];
  const fault =
    (await rightsProblem(
      api,
      address,
      rights,
      'ask for the rights of a rebuild in `succession help kubernetes rights`',
    )) ?? secondPodProblem(cluster, view.set, pod);
  return fault === null ? [] : [fault];
}

async function checkHold(
  view: SetView,
  { pods: addresses, hazard }: HeldPods,
  api: ApiReach,
): Promise<readonly HostProblem[]> {
  const stopsAll = hazard.remedy === 'full-stop';
  const order = stopsAll ? fullStopProblem(api.place, view) : null;
  const rights = addresses.flatMap((name) =>
    (stopsAll ? ['patch', 'delete'] : ['patch']).map((verb) => ({ verb, name })),
  );
  const remedy = `${hazardWords(hazard)}, so ${holdRightsRemedy}`;
  const fault = order ?? (await rightsProblem(api, formatList(addresses), rights, remedy));
  if (fault !== null) return [fault];
  const pods = addresses.flatMap((address) => view.pods.get(address) ?? []);
  // A rule of admission must not end a full stop halfway.
  const refusals = (stopsAll ? pods : []).map(async (pod) => {
    const tried = await deletePod(api, pod, 'dry-run');
    return tried.kind === 'answered'
      ? []
      : [hostProblem(pod.metadata.name, dryRunWords('its deletion', tried), requestRemedy(tried))];
  });
  return (await Promise.all([holdVersionProblems(api, pods), ...refusals])).flat();
}

async function rightsProblem(
  api: ApiReach,
  host: string,
  rights: readonly Right[],
  remedy: string,
): Promise<HostProblem | null> {
  const allowed = await Promise.all(rights.map((right) => isAllowed(api, right)));
  const unanswered = allowed.find((answer) => typeof answer !== 'boolean');
  if (unanswered !== undefined)
    return hostProblem(
      host,
      `the rights of your account can't be read: ${unanswered.reason}`,
      requestRemedy(unanswered),
    );
  const denied = rights
    .filter((_, index) => allowed[index] !== true)
    .map(({ verb, name, subresource }) => `${subresource ?? verb} ${name}`);
  return denied.length === 0 ? null : hostProblem(host, `your account may not ${formatList(denied)}`, remedy);
}

interface Right {
  readonly verb: string;
  readonly name: string;
  readonly subresource?: string;
}

export const accessReviewSchema = z.object({ status: z.object({ allowed: z.boolean() }) });

/** Every account may ask this about itself. */
async function isAllowed(api: ApiReach, right: Right): Promise<boolean | ApiFailure> {
  const resourceAttributes = { namespace: api.place.namespace, resource: 'pods', ...right };
  const review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes },
  };
  const answer = await askApi(
    api,
    'create',
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    accessReviewSchema,
    review,
  );
  return answer.kind === 'answered' ? answer.value.status.allowed : answer;
}

function retentionHints({ set }: SetView, leaving: readonly Address[]): readonly HostProblem[] {
  if (leaving.length === 0 || set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete')
    return [];
  return [
    hostHint(
      formatList(leaving),
      'will leave no data behind: Kubernetes deletes the claims, because persistentVolumeClaimRetentionPolicy.whenScaled is Delete',
      'to keep them, first set it to Retain in the chart',
    ),
  ];
}

function imageHints({ found }: SetCluster, view: SetView, pods: readonly Address[]): readonly HostProblem[] {
  const imageIn = (spec: SetView['set']['spec']['template']['spec'] | undefined): string | undefined =>
    spec?.containers.find(({ name }) => name === found.container)?.image;
  const next = imageIn(view.set.spec.template.spec);
  const old = pods.filter((address) => hasOldTemplate(view, address));
  if (old.length === 0) return [];
  const hasNewImage = old.some((address) => imageIn(view.pods.get(address)?.spec) !== next);
  return [
    hostHint(
      formatList(old),
      `will get a new pod with the new template of the StatefulSet${hasNewImage ? `, with the image ${next ?? ''}` : ''}`,
      hasNewImage
        ? 'Succession has not checked whether its ZooKeeper can join the present one'
        : 'the run stops at the first pod that does not return',
    ),
  ];
}
