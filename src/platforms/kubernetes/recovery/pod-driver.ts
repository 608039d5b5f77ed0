// A recovery on pods. A finalizer on each pod is the claim. Deleting the pods stops the servers, second pods reach their disks,
// and the StatefulSet starts them when the finalizers are gone.

import { readinessOf } from '../../../engine/contract/host-problem.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome, Platform } from '../../../engine/contract/platform.js';
import { correctionInRecovery } from '../../../engine/recovery/failed-start.js';
import { type Address, idOf } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { shellFile } from '../../../remote/shell-file.js';
import { writeMarkerFiles, removeMarkerFiles } from '../../../servers/recovery/marker-files.js';
import { mayRetry } from '../../../engine/recovery/late-answers.js';
import { onEachHost, runOn } from '../../../servers/recovery/run-on-hosts.js';
import type { NewData, RecoveryDriver, RecoveryContext } from '../../../servers/recovery/recovery-driver.js';
import { addHold } from '../actions/end-pod.js';
import { awaitHeld, deleted, releasePod } from '../actions/hold-pod.js';
import { afterFailure, claimObstacle, type PodContext, type Unfinished } from '../actions/pod-context.js';
import { awaitNewPod } from '../actions/replace-pod.js';
import type { Pod } from '../api/objects.js';
import type { SetView } from '../api/read-set.js';
import { claimProblems } from '../actions/deleted-claims.js';
import { setObstacles } from '../observe/set-obstacles.js';
import { hasHold, holdingRun, podState } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { proveReturnOfAll } from './check-pods.js';
import { writeRecoveredList } from './recovered-list.js';
import { keepListsWithData } from '../actions/list-file.js';
import { hasDynamicList } from '../observe/dynamic-list.js';
import { secondPodsObstacle } from './count-second-pods.js';
import { heldDisks, isHeldBy, type StatefulSetContext, workOnPod } from '../actions/pod-disks.js';
import { execPrefix } from '../actions/pod-disk-access.js';

const replacePodDataFile = shellFile(new URL('./shell/replace-pod-data.sh', import.meta.url), [
  'server_id',
  'new_stamp',
]);

export function podDriver(hosts: SetHosts, platform: Platform): RecoveryDriver {
  return {
    cluster: hosts.cluster,
    platform,
    transport: hosts.transport,
    diskTransport: heldDisks(hosts),
    copiesEarly: false,
    commandPrefix: (pod) => execPrefix(hosts, pod),
    claim: (work) =>
      onEachPod(hosts, work, work.targets, (podContext, pod) => claimPod(work, podContext, pod)),
    stopObstacle: (work) => changedSet(hosts, work),
    stop: (work) => holdAll(hosts, platform, work),
    replace: async (work, newData) => {
      const listed = await replaceList(hosts, work);
      return listed === null || listed.kind === 'done' ? replaceOnClaims(work, newData) : listed;
    },
    start: (work) => releaseAll(hosts, work),
    lastChecks: () => [],
    release: (work) => removeMarks(hosts, work),
    // A pod keeps its place in the StatefulSet, so no recovery gives one up.
    lostAmong: () => Promise.resolve([]),
  };
}

/** Reads the pods, and does the work on all at the same time. `act` gets no pod if none has that name now. */
async function onEachPod(
  hosts: SetHosts,
  { hosts: { signal, say } }: RecoveryContext,
  addresses: readonly Address[],
  act: (work: PodContext, pod: Pod | undefined) => Promise<Unfinished | null>,
): Promise<Outcome> {
  const answer = await hosts.view(signal, 0);
  if (answer.kind === 'failed') return afterFailure(answer);
  return onEachHost(addresses, async (address) => {
    const pod = answer.value.pods.get(address);
    const end = await act(workOnPod({ hosts, signal, say }, address, pod), pod);
    return end ?? { kind: 'done', evidence: [] };
  });
}

const noPod = failed('the pod does not exist', 'wait until the StatefulSet has created it');

/** The failure if a run holds the pod that this recovery does not replace. */
function otherHolder({ hosts, recovery }: RecoveryContext, pod: Pod): Unfinished | null {
  if (!hasHold(pod) || [hosts.run, ...recovery.takesOver].includes(holdingRun(pod))) return null;
  return failed(`run ${holdingRun(pod)} holds the pod ${pod.metadata.name}`, 'let that run finish');
}

async function takeHold(work: RecoveryContext, { api }: PodContext, pod: Pod): Promise<Unfinished | null> {
  const other = otherHolder(work, pod);
  if (other !== null || isHeldBy(pod, work.hosts.run)) return other;
  const answer = await addHold(api, pod, work.hosts.run, 'recovery');
  return answer.kind === 'failed' ? afterFailure(answer) : null;
}

/**
 * A pod that an earlier run has stopped keeps the name of that run until all pods stop. So a rollback of this recovery does not
 * release it: a part of its data can be missing.
 */
async function claimPod(
  work: RecoveryContext,
  podContext: PodContext,
  pod: Pod | undefined,
): Promise<Unfinished | null> {
  if (pod === undefined) return noPod;
  const isStopped = hasHold(pod) && pod.metadata.deletionTimestamp !== undefined;
  return isStopped ? otherHolder(work, pod) : takeHold(work, podContext, pod);
}

/** A chart or a quota can have changed, or a node can have failed, while the operator read the plan. */
async function changedSet(hosts: SetHosts, work: RecoveryContext): Promise<Outcome | null> {
  const answer = await hosts.view(work.hosts.signal, 0);
  if (answer.kind === 'failed') return afterFailure(answer);
  const view = answer.value;
  const [obstacle] = [
    ...setObstacles(hosts, view),
    ...(await claimProblems(hosts, [...view.pods.values()], work.hosts.signal)),
  ];
  if (obstacle !== undefined) return failed(obstacle.seen, obstacle.remedy);
  return (
    work.targets.map((address) => whyNotStoppable(hosts, view, address)).find((end) => end !== null) ??
    returnObstacle({ hosts, signal: work.hosts.signal }, view)
  );
}

/** Once a pod has stopped, only the rest of the recovery starts it again. */
async function returnObstacle(set: StatefulSetContext, view: SetView): Promise<Unfinished | null> {
  const pods = [...view.pods.values()];
  if (pods.some(({ metadata }) => metadata.deletionTimestamp !== undefined)) return null;
  const [fault] = readinessOf(await proveReturnOfAll(set, view)).faults;
  return fault === undefined
    ? secondPodsObstacle(set, pods)
    : failed(`${fault.host}: ${fault.seen}`, fault.remedy);
}

function whyNotStoppable({ found }: SetHosts, view: SetView, address: Address): Unfinished | null {
  const state = podState(view, address, found.container);
  return state.kind === 'unreported' ? failed(`${address}: ${state.reason}`, 'bring the node back') : null;
}

/**
 * No pod is deleted before all have the finalizer, and a disruption budget can't allow that. The members that do not serve stop
 * first. Otherwise one of them could join the election that the end of the leader causes, and take the data of another side.
 */
async function holdAll(hosts: SetHosts, platform: Platform, work: RecoveryContext): Promise<Outcome> {
  const { targets, hosts: disks } = work;
  const [claimed, services] = await Promise.all([
    onEachPod(hosts, work, targets, async (podContext, pod) =>
      pod ? takeHold(work, podContext, pod) : noPod,
    ),
    Promise.all(targets.map((address) => platform.observeService(address, disks.signal))),
  ]);
  if (claimed.kind !== 'done') return claimed;
  const idle = services.filter(({ mode }) => mode === null).map(({ address }) => address);
  for (const group of [idle, targets.filter((address) => !idle.includes(address))]) {
    const held = await onEachPod(hosts, work, group, async (podContext, pod) => {
      if (pod === undefined || !isHeldBy(pod, disks.run))
        return failed('somebody has removed the finalizer of the pod', 'leave the pods to the run');
      const refusal =
        pod.metadata.deletionTimestamp === undefined ? await deleteHeld(work, podContext, pod) : null;
      return refusal ?? awaitHeld(podContext);
    });
    if (held.kind !== 'done') return held;
  }
  // The next command must not get a view from before the last pod had ended.
  await hosts.view(disks.signal, 0);
  const marked = await writeMarkerFiles(work);
  return marked.kind === 'unknown'
    ? { ...marked, remedy: 'correct what keeps its second pod from running' }
    : marked;
}

/** The other pods end meanwhile, so one failed request must not end the run. */
async function deleteHeld(
  { context }: RecoveryContext,
  podContext: PodContext,
  pod: Pod,
): Promise<Unfinished | null> {
  const attempt = async (): Promise<Unfinished | null> =>
    (await claimObstacle(podContext, pod)) ?? deleted(podContext, pod);
  const refusal = await attempt();
  return refusal?.kind === 'failed' && (await mayRetry(context)) ? attempt() : refusal;
}

/** Null: the new pods get their server list from the chart. */
async function replaceList(hosts: SetHosts, work: RecoveryContext): Promise<Outcome | null> {
  const { servers } = hosts.found;
  if (servers === null || !hasDynamicList(hosts)) return null;
  const answer = await hosts.view(work.hosts.signal, 0);
  if (answer.kind === 'failed') return afterFailure(answer);
  return keepListsWithData(hosts, answer.value) ? writeRecoveredList(hosts, servers, work) : null;
}

function replaceOnClaims(
  { hosts, plan, targets }: RecoveryContext,
  { library, stamp, limitMs }: NewData,
): Promise<Outcome> {
  return onEachHost(targets, (address) => {
    const id = idOf(plan.to, address);
    invariant(id !== undefined, `${address} is a member`);
    const script = replacePodDataFile({ server_id: String(id), new_stamp: stamp });
    return runOn(hosts, address, [library, script], { limitMs });
  });
}

/** Under `OrderedReady` the new pods come one after the other, so each gets its own time. */
async function releaseAll(hosts: SetHosts, work: RecoveryContext): Promise<Outcome> {
  const { run, signal, say } = work.hosts;
  const released = new Map<Address, Pod>();
  const outcome = await onEachPod(hosts, work, work.targets, async (podContext, pod) => {
    if (pod === undefined || !hasHold(pod)) return null;
    if (!isHeldBy(pod, run))
      return failed(`run ${holdingRun(pod)} has taken the pod over`, 'let that run finish');
    released.set(podContext.address, pod);
    return releasePod(podContext, pod);
  });
  if (outcome.kind !== 'done') return outcome;
  for (const address of work.targets) {
    const end = await awaitNewPod(
      workOnPod({ hosts, signal, say }, address, released.get(address)),
      correctionInRecovery,
    );
    if (end !== null) return { ...end, reason: `${address}: ${end.reason}` };
  }
  return outcome;
}

/** Only a recovery that is given up before its first stop still has finalizers here. */
async function removeMarks(hosts: SetHosts, work: RecoveryContext): Promise<Outcome> {
  const released = await onEachPod(hosts, work, work.targets, async (podContext, pod) =>
    pod !== undefined && isHeldBy(pod, work.hosts.run) ? releasePod(podContext, pod) : null,
  );
  if (released.kind !== 'done') return released;
  return removeMarkerFiles({ ...work, hosts: { ...work.hosts, transport: hosts.transport } });
}
