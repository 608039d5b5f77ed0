// The examination of a StatefulSet: the shared checks in each running container, and what only Kubernetes knows.

import type { Examination, ExamRequest } from '../../../engine/contract/examination.js';
import { hostProblem, defectProblem } from '../../../engine/contract/host-problem.js';
import {
  unchecked,
  memberFinding,
  type MemberFinding,
  withClusterFile,
  worstFirst,
} from '../../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import { notAvailable, type CheckVerdict, type Verdicts } from '../../../engine/contract/verdict.js';
import { type Address, describeEnsemble, sameEnsemble, type Ensemble } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { checkMembers, type MemberSource } from '../../../servers/checks/check-members.js';
import { compareProcess } from '../../../servers/checks/settings/compare-process.js';
import { watchAnswers, withPlatformCheck } from '../../../servers/checks/timed-out-checks.js';
import { membersRead } from '../../../servers/checks/rules.js';
import type { KnownHost } from '../../../servers/host/run-script.js';
import { fileMismatches } from '../../../servers/checks/settings/file-mismatches.js';
import {
  readMember,
  type ConfiguredMember,
  type ServerSupervisor,
} from '../../../servers/member/read-member.js';
import { settingFindings } from '../../../servers/checks/settings/setting-checks.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { knownServer, serverView } from '../../../servers/host/cluster-spec.js';
import { requestRemedy } from '../api/kubectl.js';
import { observePod, sameMomentMs } from '../observe/observe-pod.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { checkPodSteps } from './check-steps.js';
import { checkClaims } from '../actions/deleted-claims.js';
import { heldPods } from './held-pods.js';
import { checkKeptPods } from './kept-pods.js';
import {
  leftoverClaims,
  readyWithoutService,
  templateFindings,
  whyPodIsDown,
} from '../observe/pod-findings.js';
import { type DefinitionOf, podDefinitions } from './pod-definition.js';
import { errorsInLog } from '../observe/pod-log.js';
import { podRemedy } from '../observe/pod-remedies.js';
import { resizeObstacle, wrongPodFinding } from '../observe/resize-obstacles.js';
import { setObstacles, sizeRemedy } from '../observe/set-obstacles.js';
import { plannedPodDisks } from '../actions/keep-pod-disks.js';
import { weightFindings } from '../observe/weighted-pods.js';
import { secondPodName } from '../actions/second-pod.js';
import { servingLeader } from '../../../servers/storage/history/ensemble-history.js';
import { podState, hasJustRestarted } from '../observe/pod-state.js';
import type { SetView } from '../api/read-set.js';
import { rebuildOf, spell } from '../../../engine/contract/next-command.js';
import { withoutListEffects } from './list-findings.js';
import { checkDynamicList } from './read-lists.js';
import { checkWaitingPods } from './waiting-pods.js';

type ObserveService = (address: Address) => Promise<ServiceObservation>;

/** Changes no member. */
export async function examinePods(
  hosts: SetHosts,
  request: ExamRequest,
  observeService: ObserveService,
  signal: AbortSignal,
): Promise<Examination> {
  const { plan, depth, members, clusterFile = '', passingLists = [] } = request;
  const definitionOf = podDefinitions(hosts, signal);
  const source: MemberSource<ConfiguredMember> = {
    ...hosts,
    signal,
    observeService,
    canRecover: true,
    readMember: (service) => readPodMember(hosts, service, signal, definitionOf),
    peersOf: ({ peers }) => peers,
    rules: [(all) => fileMismatches(all, passingLists), settingFindings],
    compareProcess,
  };
  const checked = await checkMembers(source, request);
  const services = checked.answers.map(({ service }) => service);
  const otherLists = membersRead(checked.answers).flatMap((member) =>
    otherListOf(hosts, member, passingLists),
  );
  const answer = await hosts.view(signal, sameMomentMs);
  if (answer.kind === 'failed') {
    const lost = new Map(members.map((pod) => [pod, answer.reason]));
    return {
      ...withPlatformCheck(checked, request, lost),
      problems: [hostProblem('the StatefulSet', answer.reason, requestRemedy(answer))],
      used: [],
    };
  }
  const view = answer.value;
  const causes = await Promise.all(members.map((address) => whyPodIsDown(hosts, view, address, signal)));
  // A run that changes the size begins with one server list too, unless it ends such a change.
  const { resize, ...unchanged } = hosts;
  const ofObjects = setObstacles(passingLists.length === 0 ? unchanged : hosts, view);
  const isStatus = plan === undefined && depth !== 'causes' && depth !== 'hosts';
  const pods = members.flatMap((address) => view.pods.get(address) ?? []);
  const ofClaims =
    depth === 'causes' ? [] : await checkClaims(hosts, pods, isStatus ? 'status' : 'run', signal);
  const known = [...ofObjects, ...('kind' in ofClaims ? [] : ofClaims), ...checked.checks.findings];
  const listFaults =
    isStatus || plan !== undefined ? await checkDynamicList(hosts, view, observeService, known, signal) : [];
  const [obstacle, ...further] = withoutListEffects(listFaults, [...ofObjects, ...otherLists]);
  const ofSet = isStatus
    ? [
        ...(obstacle === undefined ? templateFindings(view) : [obstacle]),
        // Advice to delete a pod relies on this finding, so no other obstacle may hide it.
        ...further.filter(({ code }) => code === 'no-claim'),
        ...unreadDisks(hosts, view, services),
        ...weightFindings(membersRead(checked.answers).map(({ observed }) => observed)),
        ...readyWithoutService(view, services),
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
  // A container in a crash loop ends while it is read. A plan reads its disk through a second pod.
  const crashing = services.flatMap(({ address, mode }) =>
    mode === null && isCrashing(view, address, hosts.found.container) ? [address] : [],
  );
  const verdicts = withUnreadAsLasting(checked.verdicts, crashing);
  const findings = worstFirst([
    ...('kind' in ofClaims ? [] : ofClaims),
    ...(isStatus ? listFaults.map((finding) => withClusterFile(finding, clusterFile)) : []),
    ...withoutListEffects(listFaults, [...own, ...withOneNoteOfPorts(checked.checks.findings)]),
  ]);
  const steady = members
    .filter((pod) => !crashing.includes(pod))
    .flatMap((pod) => serverView(hosts.cluster, pod) ?? []);
  const readers = [...steady, ...members.map((address) => ({ address, dial: secondPodName(address) }))];
  const { result: problems, lost } = await watchAnswers({ ...hosts, signal }, readers, async (watched) => {
    if (plan === undefined) return [];
    const held = heldPods(
      plan,
      services.flatMap(({ version }) => version ?? []),
    );
    // A finding without a host does not block a repair, but these must.
    if (listFaults.length > 0) return listFaults.map(defectProblem);
    if (obstacle !== undefined) return [defectProblem(obstacle)];
    const fates = await checkKeptPods(watched, view, plan, held);
    const ofSteps = await checkPodSteps(watched, view, plan, signal, held, fates.staying);
    if (ofSteps.some(({ kind }) => kind !== 'hint')) return ofSteps;
    const work = { hosts: watched, signal, ...(request.say && { say: request.say }) };
    return [
      ...(await plannedPodDisks(work, request, findings)),
      ...(await checkWaitingPods(watched, plan, observeService)),
      ...ofSteps,
      ...fates.problems,
    ];
  });
  const unread = new Map([
    ...lost,
    ...('kind' in ofClaims ? members.map((pod) => [pod, ofClaims.reason] as const) : []),
  ]);
  return {
    ...withPlatformCheck({ checks: { ...checked.checks, findings }, verdicts }, request, unread),
    problems,
    used: [],
    processes: checked.processes,
  };
}

function isCrashing(view: SetView, pod: Address, container: string): boolean {
  return podState(view, pod, container).kind === 'crashed' || hasJustRestarted(view, pod, container);
}

function withUnreadAsLasting(verdicts: Verdicts, pods: readonly Address[]): Verdicts {
  const lasting = ([pod, verdict]: readonly [Address, CheckVerdict]): readonly [Address, CheckVerdict] => [
    pod,
    verdict.kind === 'unread' && pods.includes(pod) ? notAvailable : verdict,
  ];
  return Object.fromEntries(
    Object.entries(verdicts).map(([check, all]) => [check, new Map([...all].map(lasting))]),
  );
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

function otherListOf(
  { cluster }: SetHosts,
  { address, observed: { ensemble, observers = [] } }: ConfiguredMember,
  passingLists: readonly Ensemble[],
): readonly MemberFinding[] {
  const lists = [cluster.ensemble, ...passingLists];
  if (ensemble === null || (lists.some((list) => sameEnsemble(ensemble, list)) && observers.length === 0))
    return [];
  const seen = `its server list has ${describeEnsemble([...ensemble, ...observers])}, but the pods of the StatefulSet are ${describeEnsemble(cluster.ensemble)}`;
  return [memberFinding('other-list', address, seen, sizeRemedy)];
}

/** Few images have curl, and the operator can't install it. A note without a host stays out of the warnings of a plan. */
function withOneNoteOfPorts(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  const others = findings.filter(({ code, effect }) => code !== 'peer-unreachable' || effect !== 'unchecked');
  const seen = 'the connections between the members could not be tried';
  const note = unchecked(
    'peer-unreachable',
    null,
    seen,
    'while all members serve, only an image with curl allows that',
  );
  return others.length === findings.length ? findings : [...others, note];
}

const kubelet: ServerSupervisor = {
  unit: null,
  sudoCommands: [],
  stopsBy: 'nothing',
  command: '',
  isRepeated: false,
  phrase: null,
};

/** Most images log to the standard output, which only the API can read. */
async function readPodMember(
  hosts: SetHosts,
  service: ServiceObservation,
  signal: AbortSignal,
  definitionOf: DefinitionOf,
): Promise<KnownHost<ConfiguredMember> | HostUnknown> {
  const { address } = service;
  const { kubernetes: place, found } = hosts;
  const observed = await observePod(hosts, address, signal, () => observeHost({ ...hosts, signal }, address));
  if (observed.kind === 'unknown') return observed;
  const member = await readMember(
    { ...hosts, signal },
    {
      view: knownServer(hosts.cluster, address),
      starter: kubelet,
      service,
      observed,
      remedy: (remedyKind) => podRemedy(hosts, remedyKind, address),
    },
    {},
    ({ podVariables }) => definitionOf(address, podVariables),
  );
  if (member.kind === 'unknown' || service.mode !== null || member.host.error.length > 0) return member;
  const errors = await errorsInLog({ place, signal }, address, found.container);
  return errors === null
    ? member
    : { ...member, host: { ...member.host, error: [...errors], logSource: 'the log of its container' } };
}
