// The checks of the members of a plain ensemble, and of the hosts that will get a server.

import type { CheckRequest, MemberChecks, MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { checkMembers } from '../../../servers/examine/check-members.js';
import { isSettingOn } from '../../../servers/examine/read-server.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { clientReach, hostView } from '../observe/host-view.js';
import { isWildcard } from '../../../servers/zoo-cfg/named-list.js';
import { fileMismatches } from './file-checks.js';
import { type PlainMember, readMember, readNewHost, type StartReading } from './read-member.js';
import { settingFindings } from './setting-checks.js';
import { addressFindings, rightFindings, startFindings } from './start-checks.js';

export async function checkPlainMembers(
  hosts: ClusterHosts,
  request: CheckRequest,
  observeService: (address: Address) => Promise<ServiceObservation>,
): Promise<MemberChecks> {
  const added = Promise.all(
    (request.added ?? [])
      .flatMap((address) => hostView(hosts.cluster, address) ?? [])
      .map((view) => readNewHost(hosts, view)),
  );
  let models: readonly PlainMember[] = [];
  const checks = await checkMembers<PlainMember>(
    {
      ...hosts,
      reach: clientReach(hosts.cluster),
      observeService,
      newerDataRemedy: (member, leader) => ({
        repair: 'other',
        commands: [
          {
            purpose: `do not restart or wipe ${member}, and decide which data are right. To keep those of ${member}`,
            command: `succession recover --from-disk ${member}`,
          },
          {
            purpose: 'to keep those that are served now',
            command: `succession recover --from-disk ${leader}`,
          },
        ],
      }),
      readMember: (service) => readMember(hosts, service, request),
      ownFindings: (running) => {
        models = running;
        return [
          ...fileMismatches(running, request.passingLists),
          ...running.flatMap(startFindings),
          ...settingFindings(running),
        ];
      },
    },
    request,
  );
  const ofAdded = (await added).flatMap((host) => (host === null ? [] : newHostFindings(host, models)));
  return { ...checks, findings: [...checks.findings, ...ofAdded] };
}

/** A new member gets the `zoo.cfg` of a member, with the settings of the cluster file. */
export function newHostFindings(
  host: StartReading,
  members: readonly PlainMember[],
): readonly MemberFinding[] {
  const key = 'quorumListenOnAllIPs';
  const listensEverywhere =
    String(host.view.settings[key]) === 'true' ||
    members.some((member) => isSettingOn(member, key) || isWildcard(member.ownName));
  const ofAddress = addressFindings(host, listensEverywhere).map((finding) => ({
    ...finding,
    remedy: `correct the line for ${host.ownName} in /etc/hosts or DNS, or set ${key}: true in zookeeper.settings of the cluster file`,
  }));
  return [...ofAddress, ...rightFindings(host)];
}
