// The actions of the engine, on a pod. Each can be killed at any point and repeated.

import type { Action } from '../../../engine/contract/action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import type { Pod } from '../api/objects.js';
import { hasHold } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { emptyDisk, holdPod, releasePod } from './hold-pod.js';
import { type PodWork, type Unfinished, unfinished } from './pod-work.js';
import { awaitNewPod, evict, journalledPod } from './replace-pod.js';

export async function actOnPod(hosts: SetHosts, action: Action, context: ActionContext): Promise<Outcome> {
  const work = {
    hosts,
    api: { place: hosts.kubernetes, signal: context.signal },
    address: action.address,
    context,
  };
  const pod = await journalledPod(work);
  if (pod !== null && 'kind' in pod) return pod;
  const end = await (pod === null ? afterOtherPod(work) : actOn(work, pod, action));
  return end ?? { kind: 'done', evidence: [`the pod had the UID ${context.instance ?? ''}`] };
}

/** The journalled pod is gone. The run must observe the next one before it does anything to it. */
async function afterOtherPod(work: PodWork): Promise<Unfinished> {
  return (
    (await awaitNewPod(work)) ??
    unfinished('unknown', 'the pod was replaced before this step', 'resume the run')
  );
}

async function actOn(work: PodWork, pod: Pod, action: Action): Promise<Unfinished | null> {
  if (action.kind === 'stop' || action.kind === 'fence') return holdPod(work, pod);
  if (action.kind === 'install')
    return (
      (await holdPod(work, pod)) ??
      (await emptyDisk(work, pod, action)) ??
      (await releasePod(work, pod)) ??
      awaitNewPod(work)
    );
  // A stage that keeps the server list asks for `switch-list` to restart a member.
  if (action.kind === 'restart' || action.kind === 'start' || action.kind === 'switch-list')
    return (
      (hasHold(pod) ? await releasePod(work, pod) : null) ??
      (pod.metadata.deletionTimestamp === undefined ? await evict(work, pod) : null) ??
      awaitNewPod(work)
    );
  return unfinished('failed', `a pod can't take the action ${action.kind}`, 'end this run, and plan again');
}
