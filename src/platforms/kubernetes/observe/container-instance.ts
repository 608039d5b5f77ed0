// How a step that keeps its pod names the container that it may end: `UID/N`, the pod and the restarts of that container. Pure.

import type { Pod } from '../api/objects.js';

export function restartsOf({ status }: Pod, container: string): number {
  return status.containerStatuses.find(({ name }) => name === container)?.restartCount ?? 0;
}

export function containerInstance(pod: Pod, container: string): string {
  return `${pod.metadata.uid}/${restartsOf(pod, container)}`;
}

/** The UID of the pod. The instance of any other step is only that. */
export function uidIn(instance: string | undefined): string | undefined {
  return instance?.split('/')[0];
}
