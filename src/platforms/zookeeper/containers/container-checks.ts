// Checks whether the next container of a member would be the same server. Pure.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { formatList } from '../../../model/wording.js';
import type { ConfiguredMember } from '../../../servers/member/read-member.js';
import { containerValues } from './container-values.js';
import type { NextContainer } from './next-container.js';

interface Subject extends Pick<ConfiguredMember, 'address' | 'servers'> {
  readonly nextContainer: NextContainer | null;
  readonly observed: Pick<ConfiguredMember['observed'], 'serverId'>;
}

/** For a container that can't listen at the address on its own server line. */
export const wildcardRemedy =
  "a container with published ports does not have the address of its host. Write 0.0.0.0 as the member's own address into its server list, such as ZOO_SERVERS, and create the container again. With the network of the host, correct the name in DNS or /etc/hosts";

export function containerFindings(member: Subject): readonly MemberFinding[] {
  return [...volumeFindings(member), ...variableFindings(member)];
}

function volumeFindings({ address, nextContainer }: Subject): readonly MemberFinding[] {
  const folders = nextContainer?.unnamed ?? [];
  if (folders.length === 0) return [];
  const names = formatList(folders);
  const seen = `its container has ${names} in a volume without a name. After \`docker compose down\` or \`docker rm\`, the next container starts without these data`;
  const remedy = `on one member at a time: stop the container, copy ${names} to the host with docker cp, and mount the copy at the same path`;
  return [memberFinding('unnamed-volume', address, seen, remedy)];
}

function variableFindings({
  address,
  nextContainer,
  servers,
  observed: { serverId },
}: Subject): readonly MemberFinding[] {
  const variables = nextContainer?.variables ?? null;
  if (variables === null || serverId === null) return [];
  const { style, writesList, listName, list, listFits, idName, id } = variables;
  const values = formatList(containerValues(variables, servers, serverId)) || `${idName} and ${listName}`;
  const remedy = `set ${values} where the container is defined, and create it again`;
  const found = (isAtEachStart: boolean, later: string, what: string): MemberFinding =>
    isAtEachStart
      ? memberFinding('start-variables', address, `its next start would get ${what}`, remedy)
      : memberFinding('container-variables', address, `${later} would get ${what}`, remedy);
  const otherList =
    list === ''
      ? `no server list from ${listName}, which is not set`
      : `another server list from ${listName}: ${list}`;
  const otherId = `the id ${id} from ${idName}, but it is server ${serverId}`;
  return [
    ...(listFits || writesList === 'never'
      ? []
      : [found(writesList === 'each-start', 'a new container', otherList)]),
    ...(id === '' || Number(id) === serverId
      ? []
      : [found(style === 'confluent', 'a container with an empty volume', otherId)]),
  ];
}
