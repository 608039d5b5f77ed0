// Finds the ensemble of a StatefulSet for `succession init`.

import { resolve } from 'node:path';
import { digestOfPlaces } from '../../cluster-file/cluster-identity.js';
import { countWords } from '../../model/wording.js';
import { deadline } from '../../operations/cluster/cluster.js';
import { badInput } from '../../operations/problem.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { runKubectl } from '../../platforms/kubernetes/api/kubectl.js';
import { parseSetFile, placeOfPod } from '../../platforms/kubernetes/cluster-file.js';
import { findSet } from '../../platforms/kubernetes/discover/find-set.js';
import { liveSet } from '../../platforms/kubernetes/live-cluster.js';
import { CommandError, exitStatus } from '../exit-status.js';

export interface KubernetesOptions {
  readonly statefulset?: string;
  readonly namespace?: string;
  readonly context?: string;
  readonly kubeconfig?: string;
  readonly container?: string;
  readonly name?: string;
}

interface SetStarter {
  readonly text: string;
  readonly summary: string;
  readonly cluster: LiveCluster;
  /** Whether a running server was read. */
  readonly isRunning: boolean;
}

/** Throws with exit status 5 if the StatefulSet can't be read. */
export async function kubernetesStarter(
  statefulSet: string,
  options: KubernetesOptions,
): Promise<SetStarter> {
  const signal = deadline(60_000);
  const kubeconfig = options.kubeconfig === undefined ? undefined : resolve(options.kubeconfig);
  const setting = async (...args: readonly string[]): Promise<string> => {
    const answer = await runKubectl(
      [...(kubeconfig === undefined ? [] : [`--kubeconfig=${kubeconfig}`]), 'config', ...args],
      signal,
    );
    if (answer.kind === 'answered') return answer.value.trim();
    throw badInput(
      `${answer.reason}.`,
      '  `kubectl config get-contexts` must list the cluster. Name it with --context.',
    );
  };
  const context = options.context ?? (await setting('current-context'));
  const namespace =
    options.namespace ??
    ((await setting('view', '--minify', `--context=${context}`, '--output=jsonpath={..namespace}')) ||
      'default');
  const place = { kubeconfig, context, namespace, statefulSet, container: options.container };
  // `--confirm NAME` must not fit the same StatefulSet in another cluster.
  const digest = digestOfPlaces([placeOfPod(place, statefulSet)]).slice(0, 4);
  const text = starterFor(options.name ?? `${statefulSet}-${namespace}-${digest}`, place);
  const file = parseSetFile(text, '');
  if (!file.ok) throw badInput(...file.faults.map(({ message }) => message), '  Correct that option.');
  const found = await findSet(file.value, '', signal);
  if (!found.ok)
    throw new CommandError(
      exitStatus.notAsExpected,
      found.faults.flatMap(({ message, remedy }) => [message, `  ${remedy}`]),
    );
  const cluster = liveSet(found.value);
  const summary = `${countWords(cluster.ensemble.length, 'member')} of ${cluster.name}, in the namespace ${namespace} of the context ${context}.`;
  return { text, summary, cluster, isRunning: found.value.found.servers !== null };
}

function starterFor(name: string, place: Readonly<Record<string, string | undefined>>): string {
  const lines = Object.entries(place).flatMap(([key, value]) =>
    value === undefined ? [] : [`  ${key}: ${JSON.stringify(value)}\n`],
  );
  return `# A ZooKeeper ensemble on Kubernetes, for Succession. It reads the members and their settings from the pods, each time.
# \`succession help cluster-file\` lists all keys.
schema: succession.cluster/1
name: ${JSON.stringify(name)}
platform: kubernetes

# The current context of kubectl has no effect.
kubernetes:
${lines.join('')}`;
}
