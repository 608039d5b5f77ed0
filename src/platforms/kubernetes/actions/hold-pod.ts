// Keeps the pod of a member stopped, empties its disk through a second pod, and lets it start again.

import type { InstallAction } from '../../../engine/contract/action.js';
import { failed } from '../../../engine/contract/outcome.js';
import { idOf } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { oneLine } from '../../../model/visible.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { runHostScript } from '../../../servers/host/run-script.js';
import { fullQuotaIn } from './quota.js';
import { kubectlLine } from '../api/kubectl.js';
import type { Pod } from '../api/objects.js';
import { isReady, podState } from '../observe/pod-state.js';
import { nextPodObstacle } from '../observe/set-obstacles.js';
import { addHold, deletePod, holdRightsRemedy, markDiskChanged, removeHold } from './end-pod.js';
import {
  afterFailure,
  awaitPod,
  claimObstacle,
  podLimitMs,
  type PodContext,
  type Unfinished,
  unfinished,
} from './pod-context.js';
import { evict } from './replace-pod.js';
import {
  createSecondPod,
  isSecondPodOf,
  readSecondPod,
  secondPodName,
  secondPodRemedy,
  type SecondPodUse,
} from './second-pod.js';
import { podDiskAccess, throughSecondPods } from './pod-disk-access.js';
import { keepDiskIfNeeded } from '../../../servers/storage/retention/keep-before-change.js';
import { backupsLibrary } from '../../../servers/storage/copies/backup-folder.js';

const emptyDiskFile = shellFile(new URL('./shell/empty-disk.sh', import.meta.url), [
  'data',
  'log',
  'server_id',
  'stamp',
  'leftovers',
  'freed',
]);

/** Returns when the node has reported that all containers have ended. A pod that is not Ready needs no leave of a budget. */
export async function holdPod(
  work: PodContext,
  pod: Pod,
  budget: 'ask' | 'pass' = 'ask',
): Promise<Unfinished | null> {
  const { api, context } = work;
  const held = await addHold(api, pod, context.run ?? context.id);
  if (held.kind === 'failed')
    return afterFailure(held, held.cause === 'forbidden' ? holdRightsRemedy : undefined);
  // A pod that is deleted already keeps its finalizer, whatever fails: a part of its data can be erased.
  if (pod.metadata.deletionTimestamp !== undefined) return awaitHeld(work);
  const refusal =
    isReady(pod) && budget === 'ask'
      ? await evict(work, pod)
      : ((await claimObstacle(work, pod)) ?? (await deleted(work, pod)));
  // The pod still runs, and a later eviction must not find the finalizer.
  if (refusal?.kind === 'failed') await removeHold(api, pod);
  return refusal ?? awaitHeld(work);
}

export function awaitHeld(work: PodContext): Promise<Unfinished | null> {
  const remedy = `check its node: ${kubectlLine(work.api.place, 'describe', 'pod', work.address)}`;
  return awaitPod(work, remedy, () => whyNotHeld(work));
}

export async function deleted({ api }: PodContext, pod: Pod): Promise<Unfinished | null> {
  const answer = await deletePod(api, pod);
  return answer.kind === 'failed' ? afterFailure(answer) : null;
}

async function whyNotHeld({ hosts, address, context }: PodContext): Promise<string | Unfinished | null> {
  const answer = await hosts.view(context.signal, 0);
  if (answer.kind === 'failed') return answer.reason;
  if (answer.value.pods.get(address)?.metadata.uid !== context.instance)
    return failed('somebody has removed the finalizer of the pod', 'leave the pod to the run, then resume');
  const state = podState(answer.value, address, hosts.found.container);
  return state.kind === 'held' ? null : state.kind === 'runs' ? 'the pod still runs' : state.reason;
}

/** The second pod ends first: a script that an earlier process has left in it must not run beside the server. */
export async function releasePod(work: PodContext, pod: Pod, since?: 'ended'): Promise<Unfinished | null> {
  const hasPodEnded = since === 'ended' || pod.metadata.deletionTimestamp !== undefined;
  const obstacle =
    (await removeSecondPod(work)) ??
    (hasPodEnded ? ((await claimObstacle(work, pod)) ?? (await changedSet(work))) : null);
  if (obstacle !== null) return obstacle;
  const answer = await removeHold(work.api, pod);
  return answer.kind === 'failed' ? afterFailure(answer) : null;
}

/**
 * The StatefulSet can have changed while the pod was held. With `replicas: 1`, for example, an emptied zk-0 would serve alone.
 * A change of the size has its own rules for the next pod.
 */
async function changedSet({ hosts, context }: PodContext): Promise<Unfinished | null> {
  if (hosts.resize !== undefined) return null;
  const answer = await hosts.view(context.signal, 0);
  if (answer.kind === 'failed') return afterFailure(answer);
  const obstacle = nextPodObstacle(hosts, answer.value);
  return obstacle && failed(obstacle.seen, obstacle.remedy);
}

/** Before each of these deletions, the API server has answered a read. So it is not merely away. */
const maxFailedDeletions = 8;

export function removeSecondPod(work: PodContext): Promise<Unfinished | null> {
  const { api, address } = work;
  const name = secondPodName(address);
  let failedDeletions = 0;
  return awaitPod(work, `check its node: ${kubectlLine(api.place, 'describe', 'pod', name)}`, async () => {
    const second = await readSecondPod(api, address);
    if (second.kind === 'failed') return second.cause === 'not-found' ? null : second.reason;
    if (!isSecondPodOf(second.value, address))
      return failed(
        `the pod ${name} exists, and Succession has not created it`,
        'delete it, if you do not need it',
      );
    const refusal =
      second.value.metadata.deletionTimestamp === undefined ? await deleted(work, second.value) : null;
    if (refusal === null) return `the pod ${name} has not ended yet`;
    const reason = `the deletion of the pod ${name} has failed: ${refusal.reason}`;
    failedDeletions += 1;
    return refusal.kind === 'failed' || failedDeletions === maxFailedDeletions
      ? failed(reason, refusal.remedy)
      : reason;
  });
}

/** Empties the claims of a held pod, unless this stage has done so. */
export async function emptyDisk(
  work: PodContext,
  pod: Pod,
  action: InstallAction,
): Promise<Unfinished | null> {
  const { hosts, address, context } = work;
  const obstacle = await renewSecondPod(work, pod, 'write');
  if (obstacle !== null) return obstacle;
  const access = podDiskAccess(hosts, throughSecondPods(hosts, new Set([address])), context.signal);
  const outcome = await keepDiskIfNeeded(
    access,
    action,
    context.disks,
    async (freed) => (await removeFiles(work, pod, action, freed)) ?? { kind: 'done', evidence: [] },
  );
  return outcome.kind === 'done' ? null : outcome;
}

async function removeFiles(
  work: PodContext,
  pod: Pod,
  { ensemble, stamp, leftovers }: InstallAction,
  freed: string,
): Promise<Unfinished | null> {
  const { hosts, address, context } = work;
  const [{ servers }, id] = [hosts.found, idOf(ensemble, address)];
  invariant(servers !== null && id !== undefined, `the folders and the id of ${address} are known`);
  // The second pod and the comparison can have taken minutes.
  const obstacle = await awaitPod(work, 'resume the run', () => whyNotHeld(work), 0);
  if (obstacle !== null) return obstacle;
  const marked = await markDiskChanged(work.api, pod);
  if (marked.kind === 'failed') return afterFailure(marked);
  const values = {
    data: servers.dataDirectory,
    log: servers.dataLogDirectory,
    server_id: String(id),
    stamp,
    leftovers,
    freed,
  };
  const script = shellScript(backupsLibrary, emptyDiskFile(values));
  const reach = { transport: hosts.transport, signal: context.signal };
  const answer = await runHostScript(reach, secondPodName(address), script, { timeoutMs: podLimitMs });
  if (answer.kind === 'answered') return null;
  return unfinished(
    answer.ran ? 'failed' : 'unknown',
    `its data were not erased: ${answer.reason}`,
    'check its volume',
  );
}

/** A quota learns a moment later that the held pod has ended. */
const quotaLagMs = 30_000;

function admitSecondPod(work: PodContext, pod: Pod, use: SecondPodUse): Promise<Unfinished | null> {
  const { hosts, api } = work;
  const attempt = async (): Promise<string | Unfinished | null> => {
    // A quota or a policy can demand resources.
    const small = use === 'read' ? await createSecondPod(hosts, pod, api, 'read-small') : null;
    const isOpen = small === null || (small.kind === 'failed' && small.cause !== 'no-answer');
    const created = isOpen ? await createSecondPod(hosts, pod, api, use) : small;
    if (created.kind === 'answered') return null;
    const canPass = use === 'write' && fullQuotaIn(created.reason) !== null;
    return canPass ? created.reason : afterFailure(created, secondPodRemedy(created));
  };
  return awaitPod(work, 'raise that quota', attempt, quotaLagMs);
}

/** Returns when a new second pod runs. An earlier one ends first, with each script that a killed process has left in it. */
export async function renewSecondPod(
  work: PodContext,
  pod: Pod,
  use: 'write' | 'read' | 'keep',
): Promise<Unfinished | null> {
  const { api, address } = work;
  // Kubernetes starts no pod on a deleted claim.
  const obstacle =
    (await claimObstacle(work, pod)) ??
    (await removeSecondPod(work)) ??
    (await admitSecondPod(work, pod, use));
  if (obstacle !== null) return obstacle;
  const name = secondPodName(address);
  const remedy = `find the cause: ${kubectlLine(api.place, 'describe', 'pod', name)}`;
  return awaitPod(work, remedy, async () => {
    const second = await readSecondPod(api, address);
    if (second.kind === 'failed') return second.reason;
    const { phase, message } = second.value.status;
    if (phase === 'Running') return null;
    return phase === 'Pending'
      ? `the pod ${name} has not started yet`
      : failed(`the pod ${name} has ended${message === '' ? '' : `: ${oneLine(message)}`}`, remedy);
  });
}
