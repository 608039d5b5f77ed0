// The values that give the next container of a member its present id and server list. Pure.

import { isIPv4 } from 'node:net';
import { isWildcard, type NamedServer } from '../../../servers/member/zoo-cfg/named-list.js';
import type { ImageVariables } from './next-container.js';

/**
 * Lines for `environment` of a Compose file, in the form that the container has now. `servers`: the list in the `zoo.cfg` of
 * the member `ownId`. Empty if the image has no form for this list.
 */
export function containerValues(
  variables: ImageVariables,
  servers: readonly NamedServer[],
  ownId: number,
): readonly string[] {
  const entries = servers.map((server) => ({
    id: server.id,
    value:
      server.id === ownId && needsWildcard(variables, server)
        ? server.value.replace(/^(?:\[[^\]]*\]|[^:]*)/, '0.0.0.0')
        : server.value,
  }));
  const list = listText(variables, entries);
  if (list === null) return [];
  return [`${variables.idName}: "${ownId}"`, `${variables.listName}: ${JSON.stringify(list)}`];
}

/** In a network of its own, a container can't listen at the address of its host. A name that it has now can be its own. */
function needsWildcard({ list, network }: ImageVariables, { addresses: [{ host }] }: NamedServer): boolean {
  const has = (name: string): boolean => list.split(/[\s,;=]/).some((entry) => entry.startsWith(`${name}:`));
  return !isWildcard(host) && (has('0.0.0.0') || (network !== 'host' && (isIPv4(host) || !has(host))));
}

function listText(
  { style, list }: ImageVariables,
  entries: readonly Pick<NamedServer, 'id' | 'value'>[],
): string | null {
  const areCounted = entries.every(({ id }, index) => id === index + 1);
  const bare = entries.map(({ id, value }) => ({ id, value: value.replace(/;.*/, '') }));
  switch (style) {
    case 'official': {
      // This image writes no `clientPort`.
      const client = /;\d+(?!\S)/.exec(list)?.[0] ?? '';
      return entries
        .map(({ id, value }) => `server.${id}=${value}${value.includes(';') ? '' : client}`)
        .join(' ');
    }
    case 'bitnami': {
      const hasIds = list.includes('::') || !areCounted;
      return bare
        .map(({ id, value }) => `${value.replace(/:participant$/, '')}${hasIds ? `::${id}` : ''}`)
        .join(/[,; ]/.exec(list.trim())?.[0] ?? ',');
    }
    case 'confluent':
      return areCounted ? bare.map(({ value }) => value).join(';') : null;
  }
}
