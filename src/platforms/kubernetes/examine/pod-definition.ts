// What the container of a pod has got from its definition, and what the next pod would get from the template and its ConfigMaps.

import type { Address } from '../../../model/ensemble.js';
import type { ContainerValues, StartDefinition } from '../../../servers/member/next-start/next-options.js';
import { type ApiAnswer, apiPath, askApi } from '../api/kubectl.js';
import { configMapSchema, type PodSpec } from '../api/objects.js';
import { sameMomentMs } from '../observe/observe-pod.js';
import { hasOldTemplate } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';

type Container = PodSpec['containers'][number];
type ConfigMaps = ReadonlyMap<string, Readonly<Record<string, string>>>;

/** `podVariables`: the lines `NAME=VALUE` with Java options that a new process in the pod gets. Null: the pod is not known. */
export type DefinitionOf = (pod: Address, podVariables: string) => Promise<StartDefinition | null>;

/** For one examination, which reads each ConfigMap once. Read-only. */
export function podDefinitions(hosts: SetHosts, signal: AbortSignal): DefinitionOf {
  const { kubernetes: place, found } = hosts;
  const requests = new Map<string, Promise<ApiAnswer<{ readonly data: Record<string, string> }>>>();
  const readMap = async (name: string) => {
    const path = apiPath(place, `configmaps/${encodeURIComponent(name)}`);
    const request = requests.get(name) ?? askApi({ place, signal }, 'get', path, configMapSchema);
    requests.set(name, request);
    return { name, answer: await request };
  };
  const ownIn = (spec?: PodSpec): Container | undefined =>
    spec?.containers.find(({ name }) => name === found.container);
  return async (pod, podVariables) => {
    const view = await hosts.view(signal, sameMomentMs);
    if (view.kind === 'failed') return null;
    const present = ownIn(view.value.pods.get(pod)?.spec);
    const isOutdated = hasOldTemplate(view.value, pod);
    const next = isOutdated ? ownIn(view.value.set.spec.template.spec) : present;
    if (present === undefined || next === undefined) return null;
    const maps = await Promise.all(configMapsOf(next).map(readMap));
    const read = new Map(
      maps.flatMap(({ name, answer }) =>
        answer.kind === 'failed' ? [] : [[name, answer.value.data] as const],
      ),
    );
    const unread = maps.flatMap(({ name, answer }) =>
      answer.kind === 'failed'
        ? [`the ConfigMap ${name} with its variables was not read: ${answer.reason}`]
        : [],
    );
    return {
      source: isOutdated ? 'the template of the StatefulSet' : 'the ConfigMap of its variables',
      ...valuesOf(present, next, read, podVariables),
      image: { former: present.image, next: next.image },
      unread,
      obstacles: [],
    };
  };
}

function configMapsOf({ env, envFrom = [] }: Container): readonly string[] {
  const names = [
    ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
  ];
  return [...new Set(names.filter((name) => name !== undefined))];
}

/** A ConfigMap has no former values, so those come from the pod itself. Only variables with Java options count. Pure. */
function valuesOf(
  present: Container,
  next: Container,
  maps: ConfigMaps,
  podVariables: string,
): Pick<StartDefinition, 'former' | 'next'> {
  const inPod = new Map(
    [...podVariables.matchAll(/^(\w+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value]),
  );
  const ofMaps = [...variablesFromMaps(next, maps)].filter(
    ([name, value]) => inPod.has(name) || /-[XD]|^[A-Z_]*HEAP[A-Z_]*=/.test(`${name}=${value}`),
  );
  // A value can have several lines, of which the pod has printed only the first.
  const former = ofMaps.flatMap(([name, value]) => {
    const own = inPod.get(name);
    return own === undefined ? [] : [[name, value.includes('\n') ? value : own] as const];
  });
  return {
    former: new Map([...former, ...ownValues(present)]),
    next: new Map([...ofMaps, ...ownValues(next)]),
  };
}

function variablesFromMaps({ env, envFrom = [] }: Container, maps: ConfigMaps): ContainerValues {
  return new Map([
    ...envFrom.flatMap(({ prefix = '', configMapRef }) =>
      Object.entries(maps.get(configMapRef?.name ?? '') ?? {}).map(
        ([key, value]) => [prefix + key, value] as const,
      ),
    ),
    ...env.flatMap(({ name, valueFrom }) => {
      const { name: map = '', key = '' } = valueFrom?.configMapKeyRef ?? {};
      const value = maps.get(map)?.[key];
      return value === undefined ? [] : [[name, value] as const];
    }),
  ]);
}

function ownValues({ env, command, args }: Container): ContainerValues {
  return new Map([
    ...env.flatMap(({ name, value, valueFrom }) => (valueFrom === undefined ? [[name, value] as const] : [])),
    ['command', [...command, ...args].join(' ')],
  ]);
}
