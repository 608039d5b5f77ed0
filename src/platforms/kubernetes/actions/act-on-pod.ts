// The actions of the engine, on a pod. Each can be killed at any point and repeated.

import type { Action } from '../../../engine/contract/action.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import type { Pod } from '../api/objects.js';
import { uidIn } from '../observe/container-instance.js';
import { hasHold } from '../observe/pod-state.js';
import { newPodNeeds } from '../observe/new-pod-need.js';
import { sameMomentMs } from '../observe/observe-pod.js';
import { isPlannedToStay, type SetHosts } from '../observe/set-hosts.js';
import { resizeStep } from './await-chart.js';
import { evictLeader, holdLeader } from './evict-leader.js';
import { stopWithOthers } from './full-stop.js';
import { emptyDisk, holdPod, releasePod } from './hold-pod.js';
import { afterFailure, type PodContext, type Unfinished, unfinished } from './pod-context.js';
import { awaitNewPod, evict, journalledPod } from './replace-pod.js';
import { keepBeforeStart } from './keep-pod-disks.js';
import { restartContainer } from './restart-container.js';

export async function actOnPod(hosts: SetHosts, action: Action, context: ActionContext): Promise<Outcome> {
  const work = {
    hosts,
    api: { place: hosts.kubernetes, signal: context.signal },
    address: action.address,
    context: { ...context, instance: uidIn(context.instance) },
  };
  const end = hosts.resize === undefined ? 'chart-ready' : await resizeStep(work, hosts.resize, action);
  if (end !== 'chart-ready')
    return end ?? { kind: 'done', evidence: ['the StatefulSet has the new number of replicas'] };
  return actOnJournalledPod(work, action, context.instance);
}

async function actOnJournalledPod(
  work: PodContext,
  action: Action,
  instance: string | undefined,
): Promise<Outcome> {
  const pod = await journalledPod(work);
  if (pod !== null && 'kind' in pod) return pod;
  const stays = pod !== null && (await staysIn(work, pod, action));
  if (typeof stays !== 'boolean') return stays;
  if (pod !== null && stays) {
    const end = (await keepBeforeStart(work, action)) ?? (await restartContainer(work, pod, instance));
    return end ?? { kind: 'done', evidence: ['the server has a new container'] };
  }
  const end = await (pod === null ? afterOtherPod(work) : actOn(work, pod, action));
  return end ?? { kind: 'done', evidence: [`the pod had the UID ${work.context.instance ?? ''}`] };
}

/** A chart can have been upgraded since the plan, as after a stop of the run. Only a new pod then gets the correction. */
async function staysIn(
  { hosts, address, context }: PodContext,
  pod: Pod,
  action: Action,
): Promise<boolean | Unfinished> {
  // Nothing can keep a container stopped in its pod.
  const isHeld = hasHold(pod) || context.awaitSuccessor !== undefined;
  if (isHeld || !isPlannedToStay(hosts, address) || (action.kind !== 'restart' && action.kind !== 'start'))
    return false;
  if (hosts.kept?.kind === 'all') return true;
  const { signal } = context;
  const view = await hosts.view(signal, sameMomentMs);
  if (view.kind === 'failed') return afterFailure(view);
  const need = (await newPodNeeds({ ...hosts, signal }, view.value, [address])).get(address);
  if (need === undefined) return true;
  if (need.kind === 'unanswered') return unfinished('unknown', need.reason, 'resume the run');
  if (need.kind === 'missing')
    return failed(`${need.reason}, so the server would not start again`, 'put it back');
  context.request?.(`${address} gets a new pod, because ${need.reason}.`);
  return false;
}

/** The journalled pod is gone. The run must observe the next one before it does anything to it. */
async function afterOtherPod(work: PodContext): Promise<Unfinished> {
  return (
    (await awaitNewPod(work)) ??
    unfinished('unknown', 'the pod was replaced before this step', 'resume the run')
  );
}

async function actOn(work: PodContext, pod: Pod, action: Action): Promise<Unfinished | null> {
  if (action.kind === 'stop' || action.kind === 'fence') return stopPod(work, pod);
  if (action.kind === 'install' && action.leftovers === 'wipe')
    return (
      (await holdPod(work, pod)) ??
      (await emptyDisk(work, pod, action)) ??
      (await releasePod(work, pod)) ??
      awaitNewPod(work)
    );
  // The next pod gets its server list from the template. A new member that is left to install has failed to start.
  if (['restart', 'start', 'switch-list', 'install'].includes(action.kind))
    return (
      (await keepBeforeStart(work, action)) ??
      (hasHold(pod) ? await releasePod(work, pod) : null) ??
      (pod.metadata.deletionTimestamp === undefined ? await evictFor(work, pod, action) : null) ??
      awaitNewPod(work)
    );
  return failed(`a pod can't take the action ${action.kind}`, 'end this run, and plan again');
}

function stopPod(work: PodContext, pod: Pod): Promise<Unfinished | null> {
  return work.context.fullStopTo === undefined ? holdPod(work, pod) : stopWithOthers(work, pod);
}

/**
 * Only a `restart` ends the leader's server first. In `update zk-2`, Kubernetes would start that container again with the
 * former server list, and the proof counts such a start as a fault.
 */
function evictFor(work: PodContext, pod: Pod, action: Action): Promise<Unfinished | null> {
  const { awaitSuccessor } = work.context;
  if (awaitSuccessor !== undefined) return holdLeader(work, pod, awaitSuccessor);
  const successors = action.kind === 'restart' ? action.successors : undefined;
  return successors === undefined ? evict(work, pod) : evictLeader(work, pod, successors);
}
