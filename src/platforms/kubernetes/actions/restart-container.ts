// Ends the server in a pod that stays, and waits until Kubernetes has started its container again.

import { podDeletionAdvice } from '../../../model/data-advice.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { kubectlLine } from '../api/kubectl.js';
import type { Pod } from '../api/objects.js';
import { whyPodIsDown } from '../observe/pod-findings.js';
import { containerInstance, restartsOf } from '../observe/container-instance.js';
import { podState, isReady } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { whyNotListening, endServer } from './pod-server.js';
import {
  afterFailure,
  podLimitMs,
  type Unfinished,
  type PodContext,
  awaitPod,
  unfinished,
} from './pod-context.js';
import { evict, awaitNewPod } from './replace-pod.js';

/** From SIGTERM until the status of the pod shows the end of the container. */
const endLimitMs = 60_000;
/** Kubernetes delays each further start of a container, up to this time. */
const longestDelayMs = 300_000;

/** Ends only the container `instance`, and only if the disruption budget would allow an eviction. */
export async function restartContainer(
  work: PodContext,
  pod: Pod,
  instance: string | undefined,
): Promise<Unfinished | null> {
  const { container } = work.hosts.found;
  if (containerInstance(pod, container) !== instance)
    return unfinished('unknown', 'the container has restarted before this step', 'resume the run');
  const isRunning = pod.status.containerStatuses.some(
    ({ name, state }) => name === container && state.running !== undefined,
  );
  if (isRunning) {
    const refusal = isReady(pod) ? await evict(work, pod, 'dry-run') : null;
    if (refusal !== null) return refusal;
    await endServer(work);
  }
  return awaitNextContainer(work, pod);
}

/** For a server without a leader. It serves no client, so no budget is asked. Its pod keeps its template and its address. */
export async function restartProcessInPod(
  hosts: SetHosts,
  address: Address,
  signal: AbortSignal,
): Promise<Outcome> {
  const answer = await hosts.view(signal, 0);
  if (answer.kind === 'failed') return afterFailure(answer);
  const pod = answer.value.pods.get(address);
  if (pod === undefined) return failed('the pod does not exist', 'wait until the StatefulSet has created it');
  const context = { id: 'restart-process', outputs: {}, instance: pod.metadata.uid, signal };
  const work = { hosts, api: { place: hosts.kubernetes, signal }, address, context };
  await endServer(work);
  return (await awaitNextContainer(work, pod)) ?? { kind: 'done', evidence: [] };
}

function awaitNextContainer(work: PodContext, before: Pod): Promise<Unfinished | null> {
  const { hosts, address, context, api } = work;
  const { container } = hosts.found;
  const remedy = `if its server does not run, give it a new pod, and resume the run. ${podDeletionAdvice(kubectlLine(api.place, 'delete', 'pod', address))}`;
  const endsByMs = performance.now() + endLimitMs;
  const look = async (): Promise<string | Unfinished | null> => {
    const answer = await hosts.view(context.signal, 0);
    if (answer.kind === 'failed') return answer.reason;
    const view = answer.value;
    const [pod, state] = [view.pods.get(address), podState(view, address, container)];
    if (pod?.metadata.uid !== before.metadata.uid) return awaitNewPod(work);
    const starts = restartsOf(pod, container) - restartsOf(before, container);
    if (state.kind === 'runs') {
      if (starts > 0) return whyNotListening(work);
      const seen = 'its container has not ended';
      return performance.now() > endsByMs
        ? failed(`${seen} in ${endLimitMs / 1000} s`, remedy)
        : `${seen} yet`;
    }
    if (state.kind !== 'crashed') return state.reason;
    if (starts === 0) return 'Kubernetes has not started its container again yet';
    // A first start can fail because DNS has dropped the pod while it was not Ready.
    const cause = starts > 1 ? await whyPodIsDown(hosts, view, address, context.signal) : null;
    return cause === null
      ? state.reason
      : failed(`its new container does not run: ${cause.seen}`, remedy, cause.log);
  };
  return awaitPod(work, remedy, look, podLimitMs + longestDelayMs);
}
