// The server list that a step needs, in the form that the chart takes. Pure.
//
// It takes only names, ports and ids from the template, because a variable or a command can also hold a password.

import type { Ensemble } from '../../../model/ensemble.js';
import type { StatefulSet } from '../api/objects.js';
import { podInName } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';

/** A line of YAML, and where it belongs. */
export interface ChartList {
  readonly place: string;
  readonly line: string;
}

/** Null: no variable of the server's container has the list. */
export function listValue({ found }: SetCluster, set: StatefulSet, list: Ensemble): ChartList | null {
  const { env = [] } = set.spec.template.spec.containers.find(({ name }) => name === found.container) ?? {};
  const has = (variable: string): boolean => env.some(({ name }) => name === variable);
  // Pulsar's own list has bare names, but a list in its values goes into the server lines as it is.
  if (has('ZOOKEEPER_SERVERS') && has('EXTERNAL_PROVIDED_SERVERS')) {
    const { servers, pods } = found;
    const names = list.flatMap(
      (member) => pods.find(({ address }) => address === member.address)?.names[0] ?? [],
    );
    if (servers === null || names.length < list.length) return null;
    const text = names.map((name) => `${name}:${servers.quorumPort}:${servers.electionPort}`).join();
    return {
      place: 'below `zookeeper` in the values of Pulsar’s chart',
      line: `externalZookeeperServerList: "${text}"`,
    };
  }
  const [variable] = env
    .flatMap(({ name, value }) => {
      const text = inFormOf(value, set.metadata.name, list);
      return text === null ? [] : [{ name, text }];
    })
    .toSorted((a, b) => Number(/SERVERS/.test(b.name)) - Number(/SERVERS/.test(a.name)));
  if (variable === undefined) return null;
  return variable.name === 'ZOO_SERVERS' && has('BITNAMI_DEBUG')
    ? {
        place:
          'in the values of Bitnami’s chart (13.6 or later, where OnDelete also needs updateStrategy.rollingUpdate=null)',
        line: `zooServers: "${variable.text}"`,
      }
    : { place: 'as the variable of the container', line: `${variable.name}: "${variable.text}"` };
}

/** `server.1=zk-0.zk:2888:3888;2181`, or `zk-0.zk:2888:3888::1`. Only the name of the pod is needed. */
const entryPattern =
  /(server\.\d+=)?([a-z0-9-]+)((?:\.[a-z0-9.-]+)?(?::\d+){0,2}(?::participant)?(?:;(?:0\.0\.0\.0:)?\d+\b)?)(::\d+)?([\s,;]+|$)/gy;

/** Null: `value` is no list of pods. */
function inFormOf(value: string, set: string, list: Ensemble): string | null {
  const entries = [...value.trim().matchAll(entryPattern)];
  const [first] = entries;
  const isWhole = entries.map(([text]) => text).join('') === value.trim();
  if (first === undefined || !isWhole || entries.some(([, , pod = '']) => podInName(set, pod) === null))
    return null;
  const [, key, , rest = '', idAtEnd, between = ''] = first;
  return list
    .map(
      ({ id, address }) =>
        `${key === undefined ? '' : `server.${id}=`}${address}${rest}${idAtEnd === undefined ? '' : `::${id}`}`,
    )
    .join(between.replaceAll(/\s+/g, ' ') || ' ');
}
