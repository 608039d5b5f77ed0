// The status of a cluster: its members, their services, and contradictions between them.

import { runningWithoutService } from '../../engine/observe/idle-members.js';
import { type Ensemble, idOf, sameEnsemble } from '../../model/ensemble.js';
import { endOfSupport, hazardWords, firstReleaseWithoutLoss, knownLossIn } from '../../model/releases.js';
import { firstOf, formatList } from '../../model/wording.js';
import { conditionOf } from '../../model/member-condition.js';
import { ensembleConflicts } from '../../engine/observe/ensemble-conflicts.js';
import { healthIn } from '../../engine/observe/cluster-failures.js';
import type { EnsembleHealth, Writes } from '../../engine/observe/ensemble-health.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import { observersIn } from '../../engine/observe/observers.js';
import type { ServiceStatus } from '../../engine/contract/service-status.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { type Block, type Document, list, section, type Span, span, table } from '../text/document.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { ChangeUnderWay } from './change-under-way.js';
import { dependentNotes, dependentToleranceWords } from './dependent-wording.js';
import { earlyEditNotes } from './early-edit.js';
import { commandBlocks } from './failure-text.js';
import { conflictWords, failureToleranceWords } from './health-wording.js';
import { loadLines } from './load-wording.js';
import { conflictWordsIn, notReadWords, uncountedToleranceWords } from './ports-only-wording.js';
import { heldLists, unstartableOnHosts } from '../../engine/observe/server-lists.js';
import { listLines, markFiled } from './server-lists.js';
import { closedPort, silenceWords, unmonitoredWords } from './silence.js';
import { halfGrownLines } from './standalone-wording.js';
import { openRunWords } from './open-run.js';
import { seesNoQuorum, unseenQuorumWords, votingMembersOf } from './lost-quorum.js';
import type { MemberChecks, MemberFinding } from '../../engine/contract/member-checks.js';
import {
  comparisonSentences,
  findingBlocks,
  scopeSentences,
  weakMembers,
  weaknessNotes,
  unreadMembers,
} from './check-findings.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';
import { isServerRunning } from '../../engine/contract/observation.js';
import { verdictLine, mayServe, judgeStatus, knownWrites, isLeftToRun } from './verdict.js';
import { hasPods } from '../../planner/work/stage-work.js';

/** The status of a cluster. During a change, the server list of the leader counts, not that of the file. */
export function clusterStatus(
  cluster: string,
  filed: Ensemble,
  snapshot: ClusterSnapshot,
  run: string | null,
  services: ServiceStatus | null,
  change: ChangeUnderWay | null = null,
): ClusterStatus {
  const expected = change?.settled ?? filed;
  const { reports, health } = healthIn(snapshot, expected, change?.next);
  const [leader = null, ...others] = health.leaders;
  const isAlone = snapshot.services.get(leader ?? '')?.mode === 'standalone';
  const ensemble = isAlone || others.length > 0 ? expected : health.list;
  const observers = observersIn(snapshot, ensemble);
  const idle = runningWithoutService(snapshot, [...snapshot.services.keys()]);
  const unstartable = unstartableOnHosts(snapshot, ensemble);
  const members = [...snapshot.services.values()]
    .map((service): MemberStatus => ({
      ...memberStatus(service, snapshot, ensemble, observers),
      ...(idle.includes(service.address) ? { idle: true } : {}),
    }))
    .map((member): MemberStatus =>
      member.empty !== true && unstartable.includes(member.address) ? { ...member, otherList: true } : member,
    );
  const { joining, left } = change === null ? { joining: [], left: [] } : absentHosts(change, members);
  const fenced = members.flatMap(({ address, id, running }) =>
    id !== null && running === false && change?.fenced.includes(address) === true ? address : [],
  );
  const takesPart = (member: MemberStatus): boolean =>
    member.id !== null || member.running === true || ![...joining, ...left].includes(member.address);
  const writes = change === null ? health.writes : writesDuringChange(health, snapshot);
  const isFileOutdated = !sameEnsemble(ensemble, filed);
  const lists = change === null ? markFiled(heldLists(snapshot, filed), filed) : [];
  const ended = endOfSupport(members.flatMap(({ version }) => version ?? []));
  return {
    schema: 'succession.status/1',
    cluster,
    leader: others.length > 0 ? null : leader,
    failureTolerance: health.failureTolerance ?? (writes === 'yes' ? 0 : -1),
    writes,
    conflicts: ensembleConflicts(reports, health, run === null && change === null ? filed : null),
    members: members.filter(takesPart).sort((a, b) => (a.id ?? Infinity) - (b.id ?? Infinity)),
    ...(ended && { endOfSupport: ended }),
    ...(lists.some(({ isFiled }) => !isFiled) ? { lists } : {}),
    run,
    ...(change === null
      ? {}
      : { change: { run: change.run, joining, left, ...(fenced.length > 0 && { fenced }), isFileOutdated } }),
    ...(services === null ? {} : { services }),
  };
}

/** The status with these checks. Its failure tolerance no longer counts the voters that they found weak, or did not read. */
export function withChecks(status: ClusterStatus, all: MemberChecks): ClusterStatus {
  // No remedy may start a member that the run keeps stopped.
  const checks = {
    ...all,
    findings: all.findings.filter(({ effect, host }) => effect !== 'cause' || !isLeftToRun(status, host)),
  };
  const uncounted = [...weakMembers(checks), ...unreadMembers(checks)];
  const weak = status.members.filter(
    ({ address, mode }) => mode !== null && mode !== 'observer' && uncounted.includes(address),
  );
  const { failureTolerance: serving } = status;
  // A client port without an answer leaves open whether a server serves. If its log shows a failure, it does not. The port
  // of such a server can be open: ZooKeeper listens before it loads its data.
  const failing = checks.findings.flatMap(({ effect, host, log, suspended, lasts }) =>
    effect === 'cause' && (log.length > 0 || suspended === true || lasts === true) ? [host] : [],
  );
  const members = status.members.map((member): MemberStatus => {
    const { noAnswerCause, ...rest } = member;
    return (noAnswerCause ?? 'client-port') === 'client-port' && failing.includes(member.address)
      ? { ...rest, noAnswer: null }
      : member;
  });
  return {
    ...status,
    members,
    failureTolerance: serving < 0 ? serving : Math.max(0, serving - weak.length),
    checks,
  };
}

/** The status with the services of the platform. A cluster tolerates no more failures than its dependent service. */
export function withServices(status: ClusterStatus, services: ServiceStatus): ClusterStatus {
  const failureTolerance = Math.min(
    status.failureTolerance,
    services.dependent?.failureTolerance ?? Infinity,
  );
  const { dependent: all } = services;
  const dependent = all && {
    ...all,
    findings: all.findings.filter(({ host }) => !isLeftToRun(status, host)),
  };
  return { ...status, failureTolerance, services: { ...services, ...(dependent && { dependent }) } };
}

/**
 * During a change, the leader can have a follower that no observed server list names: if zk4 replaces zk2, it
 * votes under the id 2 while zk1 and zk3 still list zk2. Only the leader's count shows such a follower.
 */
function writesDuringChange(
  { writes, leaders, serving, quorum }: EnsembleHealth,
  { services }: ClusterSnapshot,
): Writes {
  const [leader] = leaders;
  if (writes !== 'no' || leader === undefined || leaders.length > 1) return writes;
  const followers = services.get(leader)?.syncedFollowers ?? null;
  if (followers === null) return 'unknown';
  return followers + 1 > serving.length && followers + 1 >= quorum ? 'yes' : 'no';
}

/** The hosts that do not serve because the run has not added them yet, or has removed them. */
function absentHosts(
  { coming, former, next }: ChangeUnderWay,
  members: readonly MemberStatus[],
): { readonly joining: readonly string[]; readonly left: readonly string[] } {
  const rows = new Map(members.map((member) => [member.address, member]));
  const hasJoined = (address: string): boolean => {
    const mode = rows.get(address)?.mode ?? null;
    // A new voter copies the data as an observer first.
    return mode === 'observer' ? idOf(next, address) === undefined : mode !== null;
  };
  const hasLeft = (address: string): boolean => {
    const { id = null, mode = null, running = null } = rows.get(address) ?? {};
    return id === null && mode === null && running !== true && !coming.includes(address);
  };
  return { joining: coming.filter((address) => !hasJoined(address)), left: former.filter(hasLeft) };
}

function memberStatus(
  service: ServiceObservation,
  snapshot: ClusterSnapshot,
  ensemble: Ensemble,
  observers: readonly KnownObserver[],
): MemberStatus {
  const observer = observers.find(({ address }) => address === service.address);
  const host = snapshot.hosts.get(service.address);
  const observed = host?.kind === 'observed' ? host : null;
  // The server list of the leader can lack a new member: take the id that the member reports.
  const id =
    idOf(ensemble, service.address) ??
    observer?.id ??
    (service.mode === null ? null : (observed?.serverId ?? service.serverId));
  return {
    id,
    address: service.address,
    mode: service.mode,
    ...(service.speaksTls === true ? { speaksTls: true } : {}),
    ...(service.isMonitored === false ? { monitored: false } : {}),
    observer: observer !== undefined,
    epoch: hasOlderZxid(service, snapshot) ? null : service.epoch,
    zxid: service.zxid,
    version: service.version,
    running: isServerRunning(host),
    ...(id !== null && observed?.running === false && !observed.hasData ? { empty: true } : {}),
    enabled: observed?.enabled ?? null,
    ...silenceOf(service, snapshot),
    ...(service.load && { load: service.load }),
  };
}

function silenceOf(
  service: ServiceObservation,
  snapshot: ClusterSnapshot,
): Pick<MemberStatus, 'noAnswer' | 'noAnswerCause' | 'slow'> {
  const host = snapshot.hosts.get(service.address);
  if (host?.kind === 'unknown' && host.obstacle === 'stopped') return { noAnswer: null };
  if (host?.kind === 'unknown' && ['timeout', 'lost'].includes(host.cause ?? '') && service.port !== 'silent')
    return { noAnswer: host.reason, noAnswerCause: host.cause, slow: true };
  if (host?.kind === 'unknown')
    return { noAnswer: host.reason, noAnswerCause: host.obstacle === 'busy' ? 'busy' : host.cause };
  const closed = closedPort(service, snapshot);
  if (closed !== null) return { noAnswer: closed.reason, noAnswerCause: closed.cause };
  // A port that times out needs no note here: its host has answered that no server runs.
  const condition = conditionOf({ report: service });
  const needsNote = condition.kind === 'unreachable' && condition.obstacle !== 'silent';
  return { noAnswer: needsNote ? service.evidence : null };
}

function roleWithoutMode(member: MemberStatus, { lists = [], change }: ClusterStatus): string {
  if (change?.fenced?.includes(member.address) === true) return 'fenced';
  const { id, address, running, empty, observer, speaksTls, noAnswer, noAnswerCause } = member;
  if (change?.joining.includes(address) === true) return 'not joined yet';
  if (noAnswerCause === 'busy') return 'being changed';
  if (speaksTls === true) return 'unknown: the client port speaks TLS';
  const isListed = id !== null || lists.some((held) => idOf(held.list, address) !== undefined);
  if (running === false && !isListed) return 'not a member';
  const stopped = empty === true ? 'stopped, no data' : 'stopped';
  const state = running === null || noAnswer !== null ? 'unknown' : running ? 'not serving' : stopped;
  return observer === true ? `observer, ${state}` : state;
}

export function statusDocument(status: ClusterStatus, details = false): Document {
  return {
    title: statusTitle(status),
    blocks: [
      list([
        ...healthNotes(status),
        ...listLines(status.lists ?? []),
        ...earlyEditNotes(status.platform ?? 'zookeeper', status.lists ?? []),
        ...changeNotes(status),
      ]),
      table(
        [
          'id',
          'address',
          'role',
          'epoch',
          'version',
          ...(status.portsOnly ? [] : ['starts at boot']),
          ...serviceNames(status.services),
        ],
        statusRows(status),
      ),
      list([
        ...halfGrownNotes(status),
        ...serviceNotes(status),
        ...loadLines(status).map((line) => span('warn', line)),
      ]),
      ...checkBlocks(status, details),
      ...supportLine(status),
      ...releaseLine(status),
    ],
    sections: section('What to do', ...commandBlocks(status.next ?? [])),
  };
}

function checkBlocks(status: ClusterStatus, details: boolean): readonly Block[] {
  const { checks, portsOnly } = status;
  if (checks === undefined) return [];
  return portsOnly === undefined
    ? findingBlocks(withoutSilent(status, checks), details, scopeSentences(checks, details))
    : [...findingBlocks(checks, details, [comparisonSentences(checks)]), list([notReadWords(status)])];
}

/** `serviceNotes` says why a host does not answer at all. */
function withoutSilent({ members }: ClusterStatus, checks: MemberChecks): MemberChecks {
  const isNamed = ({ code, host }: MemberFinding): boolean =>
    code === 'not-read' && members.some(({ address, running }) => address === host && running === null);
  return { ...checks, findings: checks.findings.filter((one) => !isNamed(one)) };
}

function statusTitle(status: ClusterStatus): string {
  const { cluster, members, writes } = status;
  if (writes === 'unknown' && seesNoQuorum(status)) return `${cluster}: no quorum answers`;
  const leaders = members.filter(({ mode }) => mode === 'leader' || mode === 'standalone');
  if (leaders.length === 0) return `${cluster}: ${writes === 'no' ? 'no leader' : 'the leader is unknown'}`;
  if (leaders.length === 1 && leaders[0]?.mode === 'standalone')
    return `${cluster}: ${leaders[0].address} runs standalone`;
  return `${cluster}: ${leaders.map(({ address }) => address).join(' and ')} ${leaders.length === 1 ? 'leads' : 'lead'}`;
}

function statusRows(status: ClusterStatus): readonly (readonly (string | number)[])[] {
  const { members, services } = status;
  const names = serviceNames(services);
  const states = new Map(services?.members.map((member) => [member.address, member.states]));
  return members.map((member) => [
    member.id ?? '-',
    member.address,
    member.mode ?? roleWithoutMode(member, status),
    member.epoch ?? '-',
    member.version ?? '-',
    ...(status.portsOnly ? [] : [member.enabled === null ? '-' : member.enabled ? 'yes' : 'no']),
    ...names.map((name) => states.get(member.address)?.[name] ?? '-'),
  ]);
}

/** What every reader needs first. */
function healthNotes(status: ClusterStatus): readonly Span[] {
  const writes = knownWrites(status);
  const { failureTolerance, run, openRun, lockRefusal, lostLock, checks } = status;
  const unreachable = votingMembersOf(status).filter(mayServe);
  const unread = votingMembersOf(status).filter(
    ({ address, mode }) => mode !== null && checks !== undefined && unreadMembers(checks).includes(address),
  );
  const verdict = verdictLine(judgeStatus(status));
  const { tone, text } =
    dependentToleranceWords(status) ??
    uncountedToleranceWords(status) ??
    failureToleranceWords(
      writes,
      failureTolerance,
      unreachable.map(({ address }) => address),
      unread.map(({ address }) => address),
    );
  return [
    ...(checks === undefined ? [] : [span(verdict.tone, verdict.text)]),
    writes === 'unknown' && seesNoQuorum(status) ? span('bad', unseenQuorumWords(status)) : span(tone, text),
    ...(checks === undefined ? [] : weaknessNotes(checks)),
    ...conflictLines(status).map((line) => span('bad', line)),
    ...(run === null ? [] : [span('strong', `Run ${run} holds the cluster's lock.`)]),
    ...(openRun === undefined ? [] : [span('strong', openRunWords(openRun))]),
    ...(lostLock === undefined ? [] : [span('bad', lostLockWords(lostLock))]),
    ...(lockRefusal === undefined ? [] : [span('warn', `No run can take the lock. ${lockRefusal}.`)]),
  ];
}

/** The cluster file of a StatefulSet has no server list. `listLines` says which pod has which one. */
function conflictLines(status: ClusterStatus): readonly string[] {
  const { conflicts, lists = [], platform = 'zookeeper' } = status;
  if (lists.length === 0 || !traitsOf(platform).capabilities.replicas)
    return conflicts.map((conflict) => conflictWordsIn(status, conflict));
  const others = conflicts.filter(({ kind }) => kind !== 'server-list').map(conflictWords);
  return others.length === conflicts.length ? others : [...others, 'The server lists do not fit the pods.'];
}

function lostLockWords(run: string): string {
  return `Run ${run} is unfinished, but its lock is gone. Either it was ended from another state folder, or the ensemble has lost its data. Look for znodes of your own. If they are gone too, keep every disk.`;
}

function have(hosts: readonly string[]): string {
  return `${formatList(hosts)} ${hosts.length === 1 ? 'has' : 'have'}`;
}

function changeNotes({ run, change, platform = 'zookeeper' }: ClusterStatus): readonly string[] {
  if (change === undefined) return [];
  const { joining, left, fenced = [], isFileOutdated } = change;
  return [
    ...(run === null && (isFileOutdated || left.length + joining.length > 0)
      ? [`These are the members after the steps that run ${change.run} has made.`]
      : []),
    ...fenced.map(
      (host) =>
        `Run ${change.run} has stopped and fenced ${host}. Start nothing there: only a rollback may do that.`,
    ),
    ...(left.length === 0 ? [] : [`${have(left)} left the ensemble.`]),
    ...(joining.length === 0 ? [] : [`${have(joining)} not joined yet.`]),
    ...(isFileOutdated && !hasPods({ platform })
      ? ['The cluster file still has the former members. A run updates its own file when it finishes.']
      : []),
  ];
}

function supportLine({ endOfSupport: ended, checks }: ClusterStatus): readonly Block[] {
  if (ended === undefined || checks === undefined) return [];
  return [
    list([
      `Apache ended the support of ZooKeeper ${ended.series} on ${ended.date}: it gets no security fixes.`,
    ]),
  ];
}

/** Only information: no release is a defect. The finding `bad-release` names those that nobody should run. */
function releaseLine({ members, checks, platform = 'zookeeper' }: ClusterStatus): readonly Block[] {
  const loss = knownLossIn(members.flatMap(({ version }) => version ?? []));
  if (loss === undefined || checks === undefined) return [];
  if (loss.remedy === 'avoid' && checks.findings.some(({ code }) => code === 'bad-release')) return [];
  const { upgrade, replicas } = traitsOf(platform).capabilities;
  const way =
    upgrade || replicas
      ? `${firstReleaseWithoutLoss} has no known loss: succession help ${upgrade ? 'upgrade' : 'kubernetes'}`
      : `Only an upgrade of ${traitsOf(platform).title} brings another release.`;
  return [list([`${hazardWords(loss)}. ${way}`])];
}

/** A run passes through this state. */
function halfGrownNotes({
  members,
  run,
  change,
  portsOnly,
  platform = 'zookeeper',
}: ClusterStatus): readonly Span[] {
  if (run !== null || change !== undefined || portsOnly !== undefined) return [];
  return halfGrownLines(platform, votingMembersOf({ members })).map((line) => span('warn', line));
}

function serviceNotes(status: ClusterStatus): readonly Span[] {
  return [
    ...dependentNotes(status),
    ...(status.services?.registrations ?? []).map(registrationLine),
    ...(status.services?.refusals ?? []).map(({ service, reason }) =>
      span('warn', `${service} does not answer: ${reason}`),
    ),
    ...silenceWords(
      status.members.flatMap(({ address, noAnswer: reason, noAnswerCause: cause, mode }) =>
        reason === null || cause === 'busy' ? [] : [{ address, reason, cause, serves: mode !== null }],
      ),
    ).map((words) => span('warn', words)),
    ...status.members.flatMap(({ address, noAnswer, noAnswerCause }) =>
      noAnswerCause === 'busy' ? [span('strong', `${address} is being changed: ${noAnswer ?? ''}`)] : [],
    ),
    ...unmonitoredWords(
      (status.portsOnly ? [] : status.members).map(({ monitored, ...member }) => ({
        ...member,
        isMonitored: monitored !== false,
      })),
    ).map((words) => span('warn', words)),
  ];
}

function serviceNames(services: ServiceStatus | undefined): readonly string[] {
  return [...new Set((services?.members ?? []).flatMap(({ states }) => Object.keys(states)))];
}

/** More hosts are only counted. */
const maxNamed = 5;

function registrationLine({
  hosts,
  listed,
  registered,
  unregistered,
  unreachable = 0,
  unread,
}: ServiceStatus['registrations'][number]): Span {
  const line = `Registered ${hosts}: ${registered} of ${listed}`;
  if (unread === true)
    return span('warn', `Registered ${hosts}: not known, because no leader has listed them.`);
  if (registered === listed) return span('good', `${line}.`);
  const names = unregistered.length === 0 ? '' : `; not ${firstOf(unregistered, maxNamed)}`;
  return span(
    'warn',
    `${line}${names}${unreachable === 0 ? '' : `; ${unreachable} given up as unreachable`}.`,
  );
}

/** The epoch comes from the last zxid. Until the first write after an election, only the leader has one of the new epoch. */
function hasOlderZxid({ mode, epoch }: ServiceObservation, { services }: ClusterSnapshot): boolean {
  const leaders = [...services.values()].filter((service) => service.mode === 'leader');
  const isBehind = leaders.length === 1 && (epoch ?? 0) < (leaders[0]?.epoch ?? 0);
  return isBehind && (mode === 'follower' || mode === 'observer');
}
