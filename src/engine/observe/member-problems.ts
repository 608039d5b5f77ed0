// Decides which findings of the members' checks keep a plan from running.
//
// A defect blocks every plan, with one exception: the operator must be able to repair it with Succession. So a
// plan that repairs or removes a defective member may run, as long as it does not depend on such a member.

import { type Address, addressesIn, idOf, sameEnsemble } from '../../model/ensemble.js';
import { movesFiles } from '../../model/change/setting.js';
import { formatList } from '../../model/wording.js';
import type { Stage, Step } from '../../planner/plan.js';
import { isRequestedFullStop } from '../../planner/stage-state.js';
import { stagesOfChange } from '../../planner/work/added-restarts.js';
import {
  emptyHostsOf,
  moveOf,
  movesIn,
  isByReconfiguration,
  newSettingsOf,
  rollingWorkOf,
} from '../../planner/work/stage-work.js';
import type { CheckCode } from '../contract/check-codes.js';
import type { Examination, ExamRequest, PlannedSteps } from '../contract/examination.js';
import {
  hostHint,
  type HostProblem,
  ofNewMember,
  type Readiness,
  readinessOf,
  ensembleHint,
  defectProblem,
} from '../contract/host-problem.js';
import { isDefect, type MemberFinding, notComparedWords } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';
import type { UsedHost } from '../contract/used-host.js';
import { type MemberFate, unreadForPlan, type Reliance } from './evidence.js';
import { takesServerDown } from '../../model/stage.js';

/** The stages that are still to run, and the members before the first of them. */
type RemainingPlan = Pick<PlannedSteps, 'from' | 'gone' | 'halfDone' | 'observers' | 'stages'>;

export interface ExaminedPlan extends Pick<Examination, 'releases'> {
  readonly readiness: Readiness;
  readonly used: readonly UsedHost[];
  /** The members whose data differ from those of the rest. */
  readonly withOtherData: readonly Address[];
  readonly findings: readonly MemberFinding[];
}

/**
 * Examines the hosts for these stages, and judges what it finds. With `request.plan`, also what its steps need. Read-only.
 *
 * @param readsAgain is asked after each attempt that has left a host unread. If it says no, that host is a fault.
 */
export async function examineFor(
  platform: Pick<Platform, 'examine' | 'observeHost' | 'observeService'>,
  plan: RemainingPlan,
  request: Pick<ExamRequest, 'depth' | 'comparesZnodes' | 'say' | 'clusterFile' | 'plan' | 'givenUpDisks'>,
  signal: AbortSignal,
  readsAgain: (attempts: number, unread: readonly Address[]) => boolean | Promise<boolean> = (attempts) =>
    attempts < 2,
): Promise<ExaminedPlan> {
  const { from, gone, stages } = plan;
  const restarts = stages.flatMap((stage) => rollingWorkOf(stage) ?? []);
  const present = new Set([
    ...addressesIn(from),
    ...(plan.halfDone ?? []).flatMap(({ address, installed }) =>
      installed && !stages.some(({ fresh }) => fresh.includes(address)) ? [address] : [],
    ),
    ...restarts.flatMap(({ servers }) => servers),
    ...restartedObservers(plan),
  ]);
  const members = [...present].filter((address) => !gone.includes(address));
  const added = [...new Set(stages.flatMap(emptyHostsOf))].filter((host) => !members.includes(host));
  const [change] = stagesOfChange(stages);
  const settings = change === undefined ? {} : newSettingsOf(change);
  const passingLists =
    plan.halfDone === undefined ? [] : stages.flatMap((stage) => [stage.from, stage.ensemble]);
  const exam = { ...request, members, added, settings, passingLists, nextStage: stages[0] };
  for (let attempts = 1; ; attempts += 1) {
    const {
      checks: { findings, notCompared },
      verdicts,
      problems,
      used,
      releases,
    } = await platform.examine(exam, signal);
    const known = [
      ...problems.filter(isAboutKeptDisk),
      ...problemsOf(plan, findings, added, request.givenUpDisks),
      ...problems.filter((one) => !isAboutKeptDisk(one)).map((one) => unlessRemoved(plan, one)),
      ...notComparedWords({ notCompared }).map((clause) =>
        ensembleHint('On', clause, "the run can't confirm that"),
      ),
    ];
    const isRefused = readinessOf(known).kind === 'not-ready';
    const unread = isRefused
      ? []
      : await unreadForPlan(platform, exam, { verdicts, fateOf: (member) => fateIn(plan, member) }, signal);
    const hosts = unread.flatMap(({ host }) => host ?? []);
    if (unread.length > 0 && !signal.aborted && (await readsAgain(attempts, hosts))) continue;
    const faults = unread
      .map(defectProblem)
      .map((one) => (added.includes(one.host) ? ofNewMember(one) : one));
    return {
      readiness: readinessOf([...known, ...faults]),
      used,
      releases,
      findings,
      withOtherData: findings.flatMap(({ effect, host }) => (effect === 'other-data' ? (host ?? []) : [])),
    };
  }
}

/** The steps of a removal need nothing that the platform has failed to read on that member. evidence.ts judges its disk. */
function unlessRemoved(plan: RemainingPlan, problem: HostProblem): HostProblem {
  const { code, host, seen } = problem;
  return code === 'not-read' && ['removes', 'copies-and-removes'].includes(fateIn(plan, host))
    ? hostHint(host, `was not fully checked: ${seen}`, 'the run removes it, and leaves its disk as it is')
    : problem;
}

/** Such a hint comes first, so that the summary of a plan has room for it. */
function isAboutKeptDisk({ laterCommands }: HostProblem): boolean {
  return laterCommands !== undefined;
}

/** Whether the voters change, and each server learns that by a restart. */
export function changesListByRestarts(stage: Stage): boolean {
  return !isByReconfiguration(stage) && !sameEnsemble(stage.from, stage.ensemble);
}

/** The observers that stay with their data, and restart because the voters change. */
export function restartedObservers({
  observers,
  stages,
}: Pick<RemainingPlan, 'observers' | 'stages'>): readonly Address[] {
  if (observers === undefined || !stages.some(changesListByRestarts)) return [];
  const { from, to, rebuilt = [] } = observers;
  return addressesIn(from).filter((address) => idOf(to, address) !== undefined && !rebuilt.includes(address));
}

/** The pure part of {@link examineFor}. `added`: the hosts that are no members yet. */
export function problemsOf(
  plan: Pick<RemainingPlan, 'observers' | 'stages'>,
  findings: readonly MemberFinding[],
  added: readonly Address[] = [],
  givenUpDisks: readonly Address[] = [],
): readonly HostProblem[] {
  const { stages } = plan;
  const defects = findings
    .filter((finding) => isDefect(finding) && !isAboutHistory(finding))
    .filter(({ effect }) => effect !== 'no-vote' || !restartsTogether(stages[0]));
  const isRepair = defects.some(
    (defect) => (repairOf(stages, defect) ?? moveOffDisk(stages, defect)) !== null,
  );
  const notListening = defects.flatMap(({ code, host }) =>
    takeNoConnection.includes(code) ? (host ?? []) : [],
  );
  const problems = defects.flatMap((defect): readonly HostProblem[] => {
    const { code, host, seen, remedy } = defect;
    const fault = defectProblem(defect);
    if (host !== null && added.includes(host)) return [ofNewMember(fault)];
    if (endsWithRestart(stages, defect)) return votesBeforeRestart(stages, host) ? [fault] : [];
    // A member that starts asks a quorum who leads, so even a step without an election needs this vote.
    if (takeNoConnection.includes(code))
      return stoppedFirst(stages, notListening).includes(fault.host) ? [] : [fault];
    if (code === 'no-rejoin') return [fault];
    const repair = repairOf(stages, defect);
    const isNeeded = dependsOn(stages, defect, repair);
    if (repair !== null) return isNeeded ? [neededUntil(repair, fault)] : [];
    if (isNeeded || restartedObservers(plan).includes(fault.host)) return [fault];
    return isRepair || againstOwnSteps.includes(code)
      ? [
          {
            ...hostHint(fault.host, `has a defect: ${fault.seen}`, remedy),
            code,
            defects: [{ code, host: fault.host, seen, remedy }],
          },
        ]
      : [fault];
  });
  return [
    ...historyProblems(findings.filter(isDefect).filter(isAboutHistory), givenUpDisks),
    ...problems,
    ...failedStartHints(stages, findings),
    ...changeHints(findings),
    ...uncheckedHints(findings),
    ...adviceHints(findings),
  ];
}

/** No other member can connect to the election port of such a member before its restart. */
const takeNoConnection: readonly CheckCode[] = ['election-port-closed', 'no-handshake'];

function restartsTogether(stage: Stage | undefined): boolean {
  return stage?.kind === 'restart' && isRequestedFullStop(stage);
}

function isAboutHistory({ code }: MemberFinding): boolean {
  return code === 'newer-data' || code === 'former-data';
}

/** Such a disk can have the only good data, so no plan counts as its repair. A backup, which has no host, is in no danger. */
function historyProblems(
  defects: readonly MemberFinding[],
  givenUpDisks: readonly Address[],
): readonly HostProblem[] {
  const ofBackup = defects.find(({ host }) => host === null);
  return [
    ...defects.filter(({ host }) => host !== null && !givenUpDisks.includes(host)).map(defectProblem),
    ...(ofBackup === undefined
      ? []
      : [
          ensembleHint(
            'Data are missing:',
            defectProblem(ofBackup).seen,
            'the run keeps that backup, and `succession status` says how to restore it',
          ),
        ]),
  ];
}

/** The members whose defects matter for this step: its host if that must start again, and the voters of an election. */
export function reliedOnBy(
  stage: Stage,
  { kind, host, elections, serving }: Pick<Step, 'kind' | 'host' | 'elections' | 'serving'>,
  servingNow: readonly Address[],
): Reliance {
  if (!['stop', 'update', 'restart', 'remove'].includes(kind) || !servingNow.includes(host))
    return { restarts: [], votes: [] };
  // The first stop makes all restarts necessary, and no election needs a process that runs now.
  if (restartsTogether(stage)) return { restarts: servingNow, votes: [] };
  const { from, ensemble, fresh } = stage;
  const keepsDisk = [from, ensemble].every((list) => idOf(list, host) !== undefined) && !fresh.includes(host);
  const voters = elections > 0 ? serving.filter((voter) => voter !== host && servingNow.includes(voter)) : [];
  // A member that will leave can have to restart before that.
  return { restarts: keepsDisk || kind === 'update' || kind === 'restart' ? [host] : [], votes: voters };
}

/** The findings that forbid a step. A defect of any other member does not: the step does not rely on it. */
export function defectsAgainst(
  { restarts, votes }: Reliance,
  findings: readonly MemberFinding[],
): readonly MemberFinding[] {
  return findings.filter(({ host, effect }) => {
    if (host === null) return false;
    if (effect === 'no-election') return restarts.includes(host) || votes.includes(host);
    if (effect === 'no-vote') return votes.includes(host);
    return effect === 'no-start' && restarts.includes(host);
  });
}

/** Example: to remove zk4 from four members, the others restart one by one, and each restart needs the vote of zk4. */
function neededUntil({ id, host }: Step, fault: HostProblem): HostProblem {
  const remedy = `${fault.remedy}. Or stop its server and plan again: this plan needs ${host} until step ${id}, and a plan without it can have an outage`;
  return { ...fault, remedy };
}

/** Those of `hosts` that the plan stops before it takes any other step. */
function stoppedFirst(stages: readonly Stage[], hosts: readonly Address[]): readonly Address[] {
  const steps = stages[0]?.steps ?? [];
  const other = steps.findIndex(({ host, kind }) => !hosts.includes(host) || !takesServerDown(kind));
  return steps.slice(0, other === -1 ? undefined : other).map(({ host }) => host);
}

/** Whether an election needs this member before a step has stopped it. */
function votesBeforeRestart(stages: readonly Stage[], host: Address | null): boolean {
  const step = stages
    .flatMap(({ steps }) => steps)
    .find((one) => (one.host === host && one.kind !== 'seed') || one.elections > 0);
  return step !== undefined && step.host !== host;
}

/** These defects forbid each step on their member, also its removal, and no step on another member. */
const againstOwnSteps: readonly CheckCode[] = ['no-right', 'deleted-claim'];

/** These defects are in the data folders, which a rebuild replaces. */
const repairedByRebuild: readonly CheckCode[] = [
  'data-differ',
  'data-unwritable',
  'disk-full',
  'epoch-files',
  'damaged-data',
  'no-snapshot',
];

function endsWithRestart(stages: readonly Stage[], defect: MemberFinding): boolean {
  return defect.code === 'old-address' || moveOffDisk(stages, defect) !== null;
}

/** The step that moves the files of a member with a full disk. The platform checks that the next start has room. */
export function moveOffDisk(
  stages: readonly Stage[],
  { code, host }: Pick<MemberFinding, 'code' | 'host'>,
): Step | null {
  if (code !== 'disk-full') return null;
  const stage = stages.find((one) => movesFiles(newSettingsOf(one)));
  return stage?.steps.find((step) => step.host === host) ?? null;
}

/** The step that stops the defective server for good, or before it starts with an empty disk. */
function repairOf(
  stages: readonly Stage[],
  { code, host }: Pick<MemberFinding, 'code' | 'host'>,
): Step | null {
  if (host === null || againstOwnSteps.includes(code)) return null;
  const stage = stages.find(
    (one) =>
      idOf(one.from, host) !== undefined &&
      (idOf(one.ensemble, host) === undefined ||
        moveOf(one)?.member === host ||
        (one.fresh.includes(host) && repairedByRebuild.includes(code))),
  );
  const isRepairStep = (step: Step): boolean =>
    step.host === host && ['stop', 'remove', 'fence', 'install'].includes(step.kind);
  return stage?.steps.find(isRepairStep) ?? null;
}

/** Whether the plan restarts the defective member before `repair`, needs it in an election, or copies its other data. */
function dependsOn(
  stages: readonly Stage[],
  { host, effect }: Pick<MemberFinding, 'host' | 'effect'>,
  repair: Step | null,
): boolean {
  const all = stages.flatMap(({ steps }) => steps);
  const steps = repair === null ? all : all.slice(0, all.indexOf(repair));
  const isRestarted =
    steps.some((step) => step.host === host && step.kind !== 'seed') ||
    stages.some((stage) => host !== null && rollingWorkOf(stage)?.servers.includes(host) === true);
  // The seed of a rebuilt leader deletes its copy, but that of a leader that moves keeps it.
  const moves = movesIn(stages).some(({ member }) => member === host);
  const isCopied =
    effect === 'other-data' &&
    steps.some((step) => step.kind === 'seed' && step.leader === host && (step.host !== host || moves));
  const needsVote = effect === 'no-election' || effect === 'other-data';
  return (
    isRestarted ||
    isCopied ||
    (needsVote &&
      steps.some(({ elections, serving }) => elections > 0 && host !== null && serving.includes(host)))
  );
}

/** A member that was not read can have any defect, so this assumes the worst ones. */
function fateIn({ stages }: RemainingPlan, host: Address): MemberFate {
  const removal = repairOf(stages, { code: 'not-read', host });
  if (removal !== null) {
    if (dependsOn(stages, { host, effect: 'no-election' }, removal)) return 'relies-on';
    return dependsOn(stages, { host, effect: 'other-data' }, removal) ? 'copies-and-removes' : 'removes';
  }
  const steps = stages.flatMap((stage) => stage.steps);
  return steps.length > 0 && steps.every((step) => step.host === host) ? 'repairs' : 'relies-on';
}

/** The operator can have corrected the cause since the server has logged it, so it does not block the plan. */
function failedStartHints(
  stages: readonly Stage[],
  findings: readonly MemberFinding[],
): readonly HostProblem[] {
  const restarted = stages.flatMap((stage) => rollingWorkOf(stage)?.servers ?? []);
  return findings.flatMap(({ code, host, seen, remedy }) =>
    code === 'not-serving' && host !== null && restarted.includes(host)
      ? [
          hostHint(
            host,
            `can fail to start again, because ${seen}`,
            `unless you have corrected that, ${remedy}`,
          ),
        ]
      : [],
  );
}

/** `status` says how the data were compared. A plan mentions only the lasting limits of a host: evidence.ts judges an unread one. */
function uncheckedHints(findings: readonly MemberFinding[]): readonly HostProblem[] {
  return findings.flatMap(({ code, effect, host, seen, remedy }) =>
    effect === 'unchecked' && code !== 'not-read' && host !== null
      ? [hostHint(host, `was not fully checked: ${seen}`, remedy)]
      : [],
  );
}

/** This advice is about what a change does or risks, so a plan shows its text. */
const aboutChanges: readonly CheckCode[] = [
  'no-access',
  'other-owner',
  'options-changed',
  'ignored-setting',
  'bad-release',
];

/** One hint for all hosts with the same finding. */
function changeHints(findings: readonly MemberFinding[]): readonly HostProblem[] {
  const shown = findings.filter(({ code }) => aboutChanges.includes(code));
  return [...new Map(shown.map((finding) => [finding.seen, finding])).values()].map(
    ({ code, seen, remedy }) => {
      const hosts = shown.flatMap((finding) => (finding.seen === seen ? (finding.host ?? []) : []));
      const instruction = code === 'options-changed' ? 'check that you want this' : remedy;
      const hint = ensembleHint(
        hosts.length === 0 ? 'In this ensemble,' : `On ${formatList(hosts)},`,
        seen,
        instruction,
      );
      // The operator can have restarted the members for that very line, so the report must not say that all is done.
      return code === 'ignored-setting'
        ? { ...hint, defects: hosts.map((host) => ({ code, host, seen, remedy })) }
        : hint;
    },
  );
}

/** One hint for all other advice, so that it does not push the warnings about the change itself off the screen. */
function adviceHints(findings: readonly MemberFinding[]): readonly HostProblem[] {
  const advice = findings.filter(({ effect, code }) => effect === 'advice' && !aboutChanges.includes(code));
  const codes = [...new Set(advice.map(({ code }) => code))];
  if (codes.length === 0) return [];
  const seen = `has ${codes.length === 1 ? 'a weak point' : 'weak points'} (${formatList(codes)})`;
  return [ensembleHint('The ensemble', seen, '`succession status` has the details')];
}
