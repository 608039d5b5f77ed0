// Tells a pod that is not Ready yet from one that fails its readiness probe. Pure.

import type { Address } from '../../../model/ensemble.js';
import type { PodContainer } from '../api/objects.js';
import type { SetView } from '../api/read-set.js';
import { isReady } from './pod-state.js';

/** From the start of a container until its server listens. */
const startMs = 60_000;

/** Less than the limit of a gate. */
const longestWaitMs = 240_000;

/**
 * Whether all containers run, and one so briefly that its probes need not have passed yet. Pulsar's chart first asks after 20 s,
 * and then every 30 s. A disruption budget counts the pod as missing meanwhile.
 */
export function awaitsFirstProbe({ pods, nowMs }: SetView, address: Address): boolean {
  const pod = pods.get(address);
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined || isReady(pod)) return false;
  const leftMs = pod.spec.containers.map((container) => {
    const running = pod.status.containerStatuses.find(({ name }) => name === container.name)?.state.running;
    return running === undefined ? null : Date.parse(running.startedAt) + untilReadyMs(container) - nowMs;
  });
  return leftMs.every((ms) => ms !== null) && leftMs.some((ms) => ms > 0);
}

function untilReadyMs({ startupProbe, readinessProbe }: PodContainer): number {
  const seconds = [startupProbe, readinessProbe]
    .filter((probe) => probe !== undefined)
    .reduce(
      (sum, probe) => sum + probe.initialDelaySeconds + probe.successThreshold * probe.periodSeconds,
      0,
    );
  return Math.min(startMs + seconds * 1000, longestWaitMs);
}
