// The examination of a plain ensemble: its members, the hosts that will get a server, and what a plan needs.

import type { Examination, ExamRequest } from '../../../engine/contract/examination.js';
import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import type { KnownObserver } from '../../../engine/contract/observer.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { isPlainRestart } from '../../../planner/work/stage-work.js';
import { checkMembers } from '../../../servers/examine/check-members.js';
import { isSettingOn } from '../../../servers/examine/read-server.js';
import type { EnsembleRule } from '../../../servers/examine/rules.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { clientReach, hostView } from '../observe/host-view.js';
import { isWildcard } from '../../../servers/zoo-cfg/named-list.js';
import { observeHost } from '../observe/observe-host.js';
import { checkPlannedHosts } from './check-hosts.js';
import { fileMismatches } from './file-checks.js';
import { nameCacheFindings } from './name-checks.js';
import { optionFindings } from './option-checks.js';
import { ownerFaults, ownerFindings } from './owner-checks.js';
import { type PlainMember, readMember, readNewHost, type StartReading } from './read-member.js';
import { settingFindings } from './setting-checks.js';
import { addressFindings, rightFindings, startFindings } from './start-checks.js';
import { diskSiteOf } from '../observe/disk-site.js';
import { plannedDiskProblems } from '../../../servers/keep/planned-disks.js';

/** Read-only. */
export async function examineEnsemble(
  hosts: ClusterHosts,
  request: ExamRequest,
  observers: readonly KnownObserver[],
  observeService: (address: Address) => Promise<ServiceObservation>,
): Promise<Examination> {
  const { plan } = request;
  const readings = new Map<Address, ReturnType<typeof observeHost>>();
  const observeOnce = (address: Address): ReturnType<typeof observeHost> => {
    const reading = readings.get(address) ?? observeHost(hosts, address);
    readings.set(address, reading);
    return reading;
  };
  const [examined, problems] = await Promise.all([
    checkPlainMembers(hosts, request, observeOnce, observeService),
    plan === undefined ? [] : checkPlannedHosts(hosts, plan, observers, observeOnce, observeService),
  ]);
  const ofDisks = await plannedDiskProblems(
    diskSiteOf(hosts, observeService),
    request,
    examined.checks.findings,
  );
  return { ...examined, problems: [...ofDisks, ...examined.problems, ...problems], used: [] };
}

/** The checks of the members on this platform alone. Each gets all members whose server runs. */
export const plainRules: readonly EnsembleRule<PlainMember>[] = [
  (members, { passingLists }) => fileMismatches(members, passingLists),
  (members) => members.flatMap(startFindings),
  optionFindings,
  nameCacheFindings,
  (members) => members.flatMap(ownerFindings),
  settingFindings,
];

async function checkPlainMembers(
  hosts: ClusterHosts,
  request: ExamRequest,
  observeOnce: (address: Address) => ReturnType<typeof observeHost>,
  observeService: (address: Address) => Promise<ServiceObservation>,
): Promise<Pick<Examination, 'checks' | 'problems'>> {
  const added = Promise.all(
    (request.added ?? [])
      .flatMap((address) => hostView(hosts.cluster, address) ?? [])
      .map((view) => readNewHost(hosts, view)),
  );
  const members = new Map<Address, PlainMember>();
  const notFound = new Map<Address, MemberFinding>();
  const checks = await checkMembers<PlainMember>(
    {
      ...hosts,
      reach: clientReach(hosts.cluster),
      observeService,
      canRecover: true,
      readMember: async (service, look) => {
        const { address } = service;
        const observed = await (look === 'first' ? observeOnce(address) : observeHost(hosts, address));
        if (
          observed.kind === 'observed' &&
          !observed.running &&
          (await hasFilesOfOther(hosts, address, observeOnce))
        ) {
          notFound.set(address, notFoundFinding(address));
          return { kind: 'unknown', address, obstacle: 'no-answer', reason: 'its files are not known' };
        }
        const member =
          observed.kind === 'unknown' ? observed : await readMember(hosts, service, observed, request);
        if (member.kind === 'known') members.set(address, member);
        return member;
      },
      // On one machine, no firewall is between the servers.
      peersOf: ({ peers }) => (hosts.cluster.transport === 'local' ? [] : peers),
      rules: plainRules,
    },
    request,
  );
  const newHosts = (await added).filter((host) => host !== null);
  const models = [...members.values()].filter(({ host }) => host.account !== undefined);
  const ofAdded = newHosts.flatMap((host) => newHostFindings(host, models));
  const changesFiles = request.plan?.stages.every(isPlainRestart) === false;
  return {
    checks: { ...checks, findings: [...notFound.values(), ...checks.findings, ...ofAdded] },
    problems: changesFiles ? ownerFaults([...members.values()], newHosts) : [],
  };
}

/** Whether the paths of this member are those of a server that runs on the same machine. Discovery assumes them for a stopped one. */
async function hasFilesOfOther(
  { cluster }: ClusterHosts,
  address: Address,
  observe: (address: Address) => ReturnType<typeof observeHost>,
): Promise<boolean> {
  const own = hostView(cluster, address);
  if (cluster.transport !== 'local' || own?.container !== null) return false;
  const others = addressesIn(cluster.ensemble).filter(
    (other) => other !== address && hostView(cluster, other)?.configurationPath === own.configurationPath,
  );
  return (await Promise.all(others.map(observe))).some((host) => host.kind === 'observed' && host.running);
}

function notFoundFinding(address: Address): MemberFinding {
  const seen =
    'it is stopped, and the cause is not known: only a running server shows which files on this machine are its own';
  return memberFinding(
    'cause-unknown',
    address,
    seen,
    `write \`paths\` for ${address} under \`hosts\` into the cluster file`,
  );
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
