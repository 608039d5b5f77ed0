// What the status of a pod says about its server. Pure.

import type { Address } from '../../../model/ensemble.js';
import { oneLine } from '../../../model/visible.js';
import type { Pod } from '../api/objects.js';
import { ordinalOf, type SetView, wantedPods } from '../api/read-set.js';

/** The finalizer that keeps a deleted pod, so that the StatefulSet creates no other. As an annotation, it names the run. */
export const holdKey = 'succession.local/hold';

/** A further annotation, if the run that holds the pod is a recovery. Such a pod can have the only good data. */
export const recoveryKey = 'succession.local/recovery';

/** A further annotation, from the hold of a step until just before a rebuild changes the disk. */
export const unchangedKey = 'succession.local/disk-unchanged';

export type PodState =
  /** The container of the server runs. */
  | { readonly kind: 'runs' }
  /** The pod starts or ends, so its state will change by itself. */
  | { readonly kind: 'changes'; readonly reason: string }
  /** Its node does not report, so the status can be old. The server can still run. */
  | { readonly kind: 'unreported'; readonly reason: string }
  /** All containers have ended, and our finalizer keeps the pod. */
  | { readonly kind: 'held'; readonly reason: string }
  | { readonly kind: 'absent'; readonly reason: string }
  /** The pod can't start: it has no node, no image, no volume or no secret. */
  | { readonly kind: 'stuck'; readonly reason: string }
  /** `container` has ended, and Kubernetes will start it again. */
  | {
      readonly kind: 'crashed';
      readonly reason: string;
      readonly container: string;
      readonly restarts: number;
      readonly isOutOfMemory: boolean;
    };

/** A pod that takes longer to start, or to end after its grace period, no longer counts as changing. */
const changeLimitMs = 120_000;

export function podState(view: SetView, address: Address, container: string): PodState {
  const pod = view.pods.get(address);
  if (pod === undefined)
    return { kind: 'absent', reason: `the pod does not exist${whyAbsent(view, address)}` };
  const { metadata, spec, status } = pod;
  const isOver = hasPodEnded(pod);
  const node = `its node ${spec.nodeName ?? ''}`;
  if (isUnreported(pod, isOver))
    return { kind: 'unreported', reason: `${node} is not Ready, so its server can still run` };
  if (metadata.deletionTimestamp !== undefined && isOver && hasHold(pod))
    return { kind: 'held', reason: `run ${holdingRun(pod)} keeps the pod stopped` };
  if (metadata.deletionTimestamp !== undefined)
    return view.nowMs - Date.parse(metadata.deletionTimestamp) < changeLimitMs
      ? { kind: 'changes', reason: 'the pod ends' }
      : {
          kind: 'unreported',
          reason: `the pod was deleted, but it remains: check ${node}, and the finalizers of the pod`,
        };
  const own = status.containerStatuses.find(({ name }) => name === container);
  if (own?.state.running !== undefined) return { kind: 'runs' };
  return whyNotRunning(pod, container) ?? starting(pod, view.nowMs);
}

/**
 * A Role can't read nodes. But when a node stops reporting, the controller of nodes marks its pods as not Ready, and leaves
 * their containers Ready. Later, the collector of pods declares them Failed without a word from the node.
 */
function isUnreported(pod: Pod, isOver: boolean): boolean {
  const { spec, status } = pod;
  if (status.phase === 'Unknown' || status.reason === 'NodeLost') return true;
  if (isOver) return status.containerStatuses.some(({ state }) => state.running !== undefined);
  const isMarked = hasCondition(pod, 'ContainersReady') && !hasCondition(pod, 'Ready');
  return isMarked && spec.readinessGates.length === 0;
}

/** Kubernetes gives these reasons to a container that waits for its turn. */
const usualWaits = ['', 'ContainerCreating', 'PodInitializing'];

function whyNotRunning({ status }: Pod, container: string): PodState | null {
  const unscheduled = status.conditions.find(({ type, reason }) => type === 'PodScheduled' && reason !== '');
  if (unscheduled !== undefined)
    return { kind: 'stuck', reason: `the pod has no node: ${said(unscheduled)}` };
  const own = status.containerStatuses.filter(({ name }) => name === container);
  for (const one of [...status.initContainerStatuses, ...own]) {
    const { name, state, lastState, restartCount: restarts } = one;
    const end = state.waiting?.reason === 'CrashLoopBackOff' ? lastState.terminated : state.terminated;
    if (end !== undefined && (end.exitCode !== 0 || own.includes(one))) {
      const isOutOfMemory = end.reason === 'OOMKilled';
      const how = isOutOfMemory
        ? 'was killed at its limit of memory'
        : `has ended with status ${end.exitCode}`;
      const reason = `its container ${name} ${how}${restarts === 0 ? '' : `, in start number ${restarts + 1}`}`;
      return { kind: 'crashed', reason, container: name, restarts, isOutOfMemory };
    }
    if (state.waiting !== undefined && !usualWaits.includes(state.waiting.reason))
      return { kind: 'stuck', reason: `its container ${name} can't start: ${said(state.waiting)}` };
  }
  return null;
}

/** A server that can't load its data ends within this time. The status of its pod follows some seconds later. */
const shortLifeMs = 30_000;

export function hasJustRestarted(
  { pods, nowMs }: SetView,
  address: Address,
  container: string,
  withinMs: number = shortLifeMs,
): boolean {
  const own = pods.get(address)?.status.containerStatuses.find(({ name }) => name === container);
  return (
    own !== undefined &&
    own.restartCount > 0 &&
    nowMs - Date.parse(own.state.running?.startedAt ?? '') < withinMs
  );
}

function starting({ metadata }: Pod, nowMs: number): PodState {
  return nowMs - Date.parse(metadata.creationTimestamp) < changeLimitMs
    ? { kind: 'changes', reason: 'the pod starts' }
    : { kind: 'stuck', reason: `the pod has not started since ${metadata.creationTimestamp}` };
}

function said({ reason, message }: { readonly reason: string; readonly message: string }): string {
  return oneLine(message === '' ? reason : `${reason}: ${message}`)
    .slice(0, 300)
    .replace(/\.$/, '');
}

function whyAbsent(view: SetView, address: Address): string {
  if (!wantedPods(view.set).includes(address))
    return `: the StatefulSet has replicas: ${view.set.spec.replicas}`;
  const [lower] = awaitedBefore(view, address);
  return lower === undefined ? '' : `: under OrderedReady, it waits until ${lower} is Ready`;
}

/** The pods that keep the StatefulSet from creating this one. */
export function awaitedBefore({ set, pods }: SetView, address: Address): readonly Address[] {
  if (set.spec.podManagementPolicy === 'Parallel') return [];
  return wantedPods(set).filter(
    (other) => ordinalOf(other) < ordinalOf(address) && !isReady(pods.get(other)),
  );
}

export function hasPodEnded({ status }: Pod): boolean {
  return status.phase === 'Failed' || status.phase === 'Succeeded';
}

export function isReady(pod: Pod | undefined): boolean {
  return pod !== undefined && pod.metadata.deletionTimestamp === undefined && hasCondition(pod, 'Ready');
}

function hasCondition({ status }: Pod, wanted: string): boolean {
  return status.conditions.some((condition) => condition.type === wanted && condition.status === 'True');
}

export function hasHold({ metadata }: Pod): boolean {
  return metadata.finalizers.includes(holdKey);
}

export function hasRecoveryHold(pod: Pod): boolean {
  return hasHold(pod) && pod.metadata.annotations[recoveryKey] !== undefined;
}

/** Whether the pod has a hold, and the next one could start with the data that it has left. */
export function isReleasable(pod: Pod): boolean {
  return hasHold(pod) && !hasRecoveryHold(pod) && pod.metadata.annotations[unchangedKey] !== undefined;
}

export function holdingRun({ metadata }: Pod): string {
  return oneLine(metadata.annotations[holdKey] ?? 'of an unknown name').slice(0, 100);
}

/** Whether a new pod would get another template. */
export function hasOldTemplate(view: SetView, address: Address): boolean {
  return hasOldRevision(view, address) && !keepsOldTemplate(view, address);
}

/** Below a partition, a new pod gets the former template again. */
export function keepsOldTemplate(view: SetView, address: Address): boolean {
  const {
    updateStrategy: { type, rollingUpdate },
    ordinals,
  } = view.set.spec;
  const isPinned = type !== 'OnDelete' && ordinalOf(address) - ordinals.start < rollingUpdate.partition;
  return isPinned && hasOldRevision(view, address);
}

function hasOldRevision({ set, pods }: SetView, address: Address): boolean {
  const revision = pods.get(address)?.metadata.labels['controller-revision-hash'];
  return revision !== undefined && revision !== set.status.updateRevision;
}

/** The pods that the StatefulSet wants, and whose successors would get another template. */
export function outdatedPods(view: SetView): readonly Address[] {
  return wantedPods(view.set).filter((address) => hasOldTemplate(view, address));
}
