// The examination of a StatefulSet: the shared checks in each running container, and what only Kubernetes knows.

import { type Examination, type ExamRequest, nothingFound } from '../../../engine/contract/examination.js';
import { hostFault } from '../../../engine/contract/host-problem.js';
import {
  unchecked,
  memberFinding,
  type MemberChecks,
  type MemberFinding,
  withClusterFile,
  worstFirst,
} from '../../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import { defectFault } from '../../../engine/observe/member-problems.js';
import { type Address, describeEnsemble, sameEnsemble } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { knownErrorFinding, knownErrorOf } from '../../../servers/examine/causes.js';
import { checkMembers } from '../../../servers/examine/check-members.js';
import type { KnownHost } from '../../../servers/host/run-script.js';
import { fileMismatches } from '../../zookeeper/examine/file-checks.js';
import { type PlainMember, readMember } from '../../zookeeper/examine/read-member.js';
import { settingFindings } from '../../zookeeper/examine/setting-checks.js';
import { observeHost } from '../../zookeeper/observe/observe-host.js';
import { observePod, sameMomentMs } from '../observe/observe-pod.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { checkPodSteps } from './check-steps.js';
import { checkClaims } from './deleted-claims.js';
import { leftoverClaims, readyWithoutService, templateFindings, whyPodIsDown } from './pod-findings.js';
import { errorsInLog } from './pod-log.js';
import { remedyInPod, withPodRemedy } from './pod-remedies.js';
import { resizeObstacle, wrongPodFinding } from './resize-obstacles.js';
import { setObstacles, sizeRemedy } from './set-obstacles.js';
import { plannedPodDisks } from '../actions/keep-pod-disks.js';
import { servingLeader } from '../../../servers/history/served-history.js';
import { podState } from '../observe/pod-state.js';
import type { SetView } from '../api/read-set.js';
import { rebuildOf, spell } from '../../../engine/contract/next-command.js';

type ObserveService = (address: Address) => Promise<ServiceObservation>;

/** Changes no member. */
export async function examinePods(
  hosts: SetHosts,
  request: ExamRequest,
  observeService: ObserveService,
  signal: AbortSignal,
): Promise<Examination> {
  const { plan, depth, members, clusterFile = '' } = request;
  const { checks, services, otherLists } = await checkServers(hosts, request, observeService, signal);
  const answer = await hosts.view(signal, sameMomentMs);
  if (answer.kind === 'failed')
    return {
      ...nothingFound,
      checks,
      problems: [hostFault('the StatefulSet', answer.reason, 'make kubectl work')],
    };
  const view = answer.value;
  const causes = await Promise.all(members.map((address) => whyPodIsDown(hosts, view, address, signal)));
  // A run begins with one server list, also if it will change the size.
  const { resize, ...unchanged } = hosts;
  const [obstacle] = [...setObstacles(unchanged, view), ...otherLists];
  const isStatus = plan === undefined && depth !== 'causes' && depth !== 'hosts';
  const ofSet = isStatus
    ? [
        ...(obstacle === undefined ? templateFindings(view) : [obstacle]),
        ...unreadDisks(hosts, view, [...services.values()]),
        ...readyWithoutService(view, services.values()),
        ...(await leftoverClaims(hosts, view, signal)),
      ]
    : [];
  const ofResize =
    resize === undefined || depth !== 'causes'
      ? null
      : (resizeObstacle(resize, view) ?? wrongPodFinding(hosts.kubernetes, resize, view));
  const own = [...[...causes, ofResize].filter((cause) => cause !== null), ...ofSet].map((finding) =>
    withClusterFile(finding, clusterFile),
  );
  const pods = members.flatMap((address) => view.pods.get(address) ?? []);
  const ofClaims =
    depth === 'causes' ? [] : await checkClaims(hosts, pods, isStatus ? 'status' : 'run', signal);
  const findings = worstFirst([...ofClaims, ...own, ...checks.findings]);
  const examined = { ...nothingFound, checks: { ...checks, findings } };
  if (plan === undefined) return examined;
  // A finding without a host does not block a repair, but these must.
  const problems =
    obstacle === undefined ? await checkPodSteps(hosts, view, plan, signal) : [defectFault(obstacle)];
  if (problems.some(({ kind }) => kind !== 'hint')) return { ...examined, problems };
  const ofDisks = await plannedPodDisks(
    { hosts, signal, ...(request.say && { say: request.say }) },
    request,
    findings,
  );
  return { ...examined, problems: [...ofDisks, ...problems] };
}

/** `status` creates no second pod. */
function unreadDisks(
  { found }: SetHosts,
  view: SetView,
  services: readonly ServiceObservation[],
): readonly MemberFinding[] {
  if (servingLeader(services) === undefined) return [];
  const seen =
    'its container does not run, so its disk was not read. It can have writes that the ensemble lacks';
  return services
    .filter(({ address }) => ['crashed', 'stuck'].includes(podState(view, address, found.container).kind))
    .map(({ address }) =>
      unchecked(
        'newer-data',
        address,
        seen,
        `\`${spell(rebuildOf([address]))} --dry-run\` compares it through a second pod`,
      ),
    );
}

interface CheckedServers {
  readonly checks: MemberChecks;
  readonly services: ReadonlyMap<Address, ServiceObservation>;
  readonly otherLists: readonly MemberFinding[];
}

async function checkServers(
  hosts: SetHosts,
  request: ExamRequest,
  observeService: ObserveService,
  signal: AbortSignal,
): Promise<CheckedServers> {
  const { kubernetes: place, found, transport, reach, cluster } = hosts;
  const services = new Map<Address, ServiceObservation>();
  const members = new Map<Address, PlainMember>();
  const checks = await checkMembers<PlainMember>(
    {
      transport,
      signal,
      reach,
      observeService,
      canRecover: true,
      readMember: async (service) => {
        const member = await readPodMember(hosts, service, signal);
        services.set(service.address, service);
        if (member.kind === 'known') members.set(service.address, member);
        return member;
      },
      peersOf: ({ peers }) => peers,
      rules: [(all) => fileMismatches(all, []), settingFindings],
    },
    request,
  );
  const findings = checks.findings.map((finding) => {
    const member = finding.code === 'not-serving' ? members.get(finding.host ?? '') : undefined;
    const known = member === undefined ? null : knownErrorOf(member);
    return member === undefined || known === null
      ? withPodRemedy(place, found.container, finding)
      : withClusterFile(
          knownErrorFinding(member.address, known, remedyInPod(member.address, known.message)),
          request.clusterFile ?? '',
        );
  });
  const otherLists = [...members.values()].flatMap(({ address, observed: { ensemble, observers = [] } }) => {
    if (ensemble === null || (sameEnsemble(ensemble, cluster.ensemble) && observers.length === 0)) return [];
    const seen = `its server list has ${describeEnsemble([...ensemble, ...observers])}, but the pods of the StatefulSet are ${describeEnsemble(cluster.ensemble)}`;
    return [memberFinding('other-list', address, seen, sizeRemedy)];
  });
  return { checks: { ...checks, findings: withOneNoteOfPorts(findings) }, services, otherLists };
}

/** Few images have curl, and the operator can't install it. A note without a host stays out of the warnings of a plan. */
function withOneNoteOfPorts(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  const others = findings.filter(({ code, effect }) => code !== 'peer-unreachable' || effect !== 'unchecked');
  const seen = 'the connections between the members could not be tried';
  const note = unchecked('peer-unreachable', null, seen, 'only an image with curl allows that');
  return others.length === findings.length ? findings : [...others, note];
}

/** Most images log to the standard output, which only the API can read. */
async function readPodMember(
  hosts: SetHosts,
  service: ServiceObservation,
  signal: AbortSignal,
): Promise<KnownHost<PlainMember> | HostUnknown> {
  const { address } = service;
  const { kubernetes: place, found } = hosts;
  const observed = await observePod(hosts, address, signal, () => observeHost({ ...hosts, signal }, address));
  // One finding says why no server was read.
  if (observed.kind === 'unknown')
    return found.servers === null ? { ...observed, obstacle: 'no-answer' } : observed;
  const member = await readMember({ ...hosts, signal }, service, observed, {});
  if (member.kind === 'unknown' || service.mode !== null || member.host.error.length > 0) return member;
  const errors = await errorsInLog({ place, signal }, address, found.container);
  return errors === null
    ? member
    : { ...member, host: { ...member.host, error: [...errors], logSource: 'the log of its container' } };
}
