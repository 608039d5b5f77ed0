// The report of a run, without the fingerprint of its plan. The dashboard uses it in the browser.

import { addressesIn, idOf, noObservers } from '../../model/ensemble.js';
import { canRollBack } from '../../engine/journal/can-roll-back.js';
import { eventMessage, eventRegistry } from '../../engine/journal/event-registry.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import type { ProcessRecord } from '../../engine/journal/process-records.js';
import { observedMesos } from './observed-mesos.js';
import {
  isRollback,
  type ApprovalState,
  type TaskState,
  lastSafeEnsemble,
  type RunState,
  type StageProgress,
  stepTookMs,
  isOver,
} from '../../engine/journal/run-state.js';
import { unneededWords } from '../../engine/journal/unneeded-steps.js';
import { notesInForce } from '../../planner/findings/release-change-findings.js';
import type { Expected } from '../../planner/plan.js';
import { stageChange } from '../../planner/wording.js';
import { type EnsemblePicture, pictureNow } from '../dashboard/ensemble-picture.js';
import { changeWords, settingLines } from '../plan/wording.js';
import { harmIn } from './earlier-harm.js';
import { effectsIn } from './process-effects.js';
import { repairsAfter } from './repairs.js';
import { causesOf, type TimedWork, timedWork, type TimeSpan } from './timed-work.js';
import type {
  AvailabilityReport,
  ReportBody,
  RunReport,
  StageReport,
  TaskReport,
  WriteFigures,
} from './report.js';
import {
  moveOf,
  isByReconfiguration,
  reboots,
  restartFactsOf,
  rollingWorkOf,
} from '../../planner/work/stage-work.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { runKindOf } from '../../planner/work/run-kind.js';

/** Acknowledged writes over time. Times in ms since the epoch. */
export interface WriteSamples {
  readonly fromMs: number;
  readonly bucketMs: number;
  readonly acknowledged: readonly (number | null)[];
  readonly gaps: readonly TimeSpan[];
  /** The periods between two write probes. Absent: none. */
  readonly absences?: readonly TimeSpan[];
}

/** What the write probe measured: in the whole run, in each stage by its number, and over time. */
export interface Measured {
  readonly total: WriteFigures;
  readonly stages?: ReadonlyMap<number, WriteFigures>;
  readonly samples?: WriteSamples | undefined;
}

export interface ReportSources {
  readonly state: RunState;
  /** The records from which `state` was computed. */
  readonly records: readonly JournalRecord[];
  readonly measured: Measured;
  /** Faults of a simulation, one line each. */
  readonly injected?: readonly string[];
}

const NOTHING: WriteFigures = { acknowledged: 0, longestGapMs: 0, unavailableMs: 0 };

/** Builds the report from the journal, its state and the measured writes. */
export function buildReportBody({ state, records, measured, injected = [] }: ReportSources): ReportBody {
  const stages = state.stages.map((stage) =>
    stageReport(state, stage, measured.stages?.get(stage.number) ?? NOTHING),
  );
  const counted = stages.map((stage) => stage.elections);
  const [first] = records;
  const begun = first?.kind === 'run-started' ? first : null;
  const planned = begun?.plan ?? state.plan;
  const picture = pictureNow(state, null);
  const settings = settingLines(planned.stages);
  const recovery = recoveryOf(planned);
  const mesos = observedMesos(records);
  const seenAt = state.status !== 'finished' && picture?.basis === 'last-gate' ? picture.seenAt : null;
  const unneeded = state.stages.flatMap((stage) => stage.unneeded.map((step) => unneededWords([step])));
  const upgradeNotes = notesInForce(planned, state.undoes).map(
    ({ message, remedy }) => `${message} ${remedy}`,
  );
  const summary: ReportBody = {
    schema: 'succession.report/1',
    run: state.run,
    purpose: state.purpose,
    cluster: state.cluster,
    clusterFile: state.clusterFile,
    platform: state.plan.platform,
    change: `${isRollback(state) ? `roll back stage ${state.undoes} of the plan to ` : ''}${changeWords(planned)}`,
    ...(settings.length === 0 ? {} : { settings }),
    ...(state.undoes === null ? {} : { undoes: state.undoes }),
    ...(recovery === null ? {} : { recovery }),
    ...(planned.restore === undefined ? {} : { restore: planned.restore }),
    ...(state.failure?.code === 'member-lost-in-restore' && { memberTrouble: state.failure.message }),
    program: begun?.version ?? '',
    ...(begun?.commit === undefined ? {} : { commit: begun.commit }),
    by: state.by,
    status: state.status,
    startedAt: timeOf(state.startedAt),
    endedAt: timeOf(state.lastAt),
    tookMs: state.tookMs,
    resumes: state.resumes,
    zookeeper: state.plan.zookeeper,
    from: state.plan.from,
    to: state.plan.to,
    reached: lastSafeEnsemble(state),
    stagesPlanned: (state.missedTarget === null || isRollback(state) ? state.plan : planned).stages.length,
    stages,
    tasks: state.tasks.map(taskReport),
    total: {
      ...measured.total,
      elections: counted.includes(null)
        ? null
        : counted.reduce<number>((sum, elections) => sum + (elections ?? 0), laterElections(state)),
    },
    ...(mesos === null ? {} : { mesos }),
    expected: expectedReport(planned.expected),
    availability: null,
    hosts: hostReports(state, picture),
    health: picture?.health ?? null,
    ...(seenAt !== null && { healthSeenAt: timeOf(seenAt) }),
    approvals: state.approvals.map(approvalReport),
    history: historyOf(state, records),
    verifiedWrites: state.verifiedWrites && {
      ...state.verifiedWrites,
      lost: state.verifiedWrites.members.reduce((sum, member) => sum + member.lost, 0),
    },
    ...harmIn(state, records),
    ...(state.verdict && { verdict: state.verdict }),
    deviations: state.deviations.flatMap((deviation) => eventMessage(deviation, state) ?? []),
    ...(unneeded.length > 0 && { unneededSteps: unneeded }),
    ...(state.lost.length === 0 ? {} : { lost: { members: state.lost, commands: repairsAfter(state) } }),
    ...(begun?.defects === undefined ? {} : { defects: begun.defects }),
    ...(upgradeNotes.length > 0 && { upgradeNotes }),
    ...keptDisksIn(records),
    ...effectsIn(processesInForce(state)),
    failure: state.failure,
    ...(!isOver(state) && !canRollBack(state) && { canRollBack: false }),
    simulation: state.simulation && {
      seed: state.simulation.seed,
      faults: state.simulation.faults,
      injected,
    },
  };
  if (measured.samples === undefined) return summary;
  return { ...summary, availability: availabilityOf(measured.samples, timedWork(summary)) };
}

/** After the last stage, such as in the soak. */
function laterElections({ stages, verdict }: RunState): number {
  const last = stages.at(-1)?.epochAfter ?? null;
  return last === null ? 0 : Math.max(0, ...(verdict?.servers ?? []).map(({ epoch }) => (epoch ?? 0) - last));
}

/** Without the readings of an undone stage, on each host that the rollback has restarted and has not read again. */
function processesInForce({ processes = [], undoes, plan, stages }: RunState): readonly ProcessRecord[] {
  const back = plan.stages.at(-1);
  if (undoes === null || back === undefined) return processes;
  const { endedAt = null, steps = [] } = stages.find(({ number }) => number === back.number) ?? {};
  const isBack = (host: string): boolean =>
    rollingWorkOf(back)?.servers.includes(host) === true &&
    (endedAt !== null || steps.some(({ step, done }) => step.host === host && done !== null));
  const isReadAgain = (host: string): boolean =>
    processes.some((one) => one.host === host && one.stage === back.number && one.when === 'after');
  return processes.filter(({ host, stage }) => stage < undoes || !isBack(host) || isReadAgain(host));
}

function expectedReport({ unavailableMs, elections, withoutMesosLeaderMs }: Expected): RunReport['expected'] {
  return {
    unavailableMs,
    elections,
    ...(withoutMesosLeaderMs === undefined ? {} : { withoutMesosLeaderMs }),
  };
}

/** Without the events within a stage that went as planned. */
function historyOf(state: RunState, records: readonly JournalRecord[]): RunReport['history'] {
  return records.flatMap((record) => {
    const text = eventRegistry[record.kind].level === 'detail' ? null : eventMessage(record, state);
    return text === null ? [] : [{ at: record.at, text }];
  });
}

function timeOf(ms: number): string {
  return new Date(ms).toISOString();
}

function approvalReport({
  id,
  question,
  about,
  requestedAt,
  given,
}: ApprovalState): RunReport['approvals'][number] {
  return {
    id,
    question,
    about,
    requestedAt: timeOf(requestedAt),
    given: given && { at: timeOf(given.at), by: given.by, via: given.via, from: given.from },
  };
}

function taskReport({ id, kind, sentence, startedAt, result, done }: TaskState): TaskReport {
  return {
    id,
    kind,
    sentence,
    startedAt: timeOf(startedAt),
    tookMs: done?.tookMs ?? null,
    result: done === null ? (result ?? 'begun') : done.ignoredBy === null ? 'done' : 'ignored',
    evidence: done?.evidence ?? [],
    outputs: done?.outputs ?? {},
    ignoredBy: done?.ignoredBy ?? null,
  };
}

function stageReport(state: RunState, stage: StageProgress, figures: WriteFigures): StageReport {
  const planned = state.plan.stages.find(({ number }) => number === stage.number);
  const upgrade = restartFactsOf(planned).versions ?? undefined;
  const move = planned && moveOf(planned);
  return {
    stage: stage.number,
    kind: planned?.kind ?? 'replace',
    method: planned !== undefined && isByReconfiguration(planned) ? 'reconfigure' : 'restart',
    ...(planned !== undefined && reboots({ stages: [planned] }) && { reboots: true }),
    title: planned ? stageChange(planned) : `stage ${stage.number}`,
    reason: planned?.reason ?? '',
    ...(upgrade && { upgrade }),
    ...(move && { move }),
    from: planned?.from ?? [],
    ensemble: planned?.ensemble ?? [],
    startedAt: timeOf(stage.startedAt),
    endedAt: stage.endedAt === null ? null : timeOf(stage.endedAt),
    tookMs: stage.endedAt === null ? null : stage.tookMs,
    elections:
      stage.epochBefore === null || stage.epochAfter === null ? null : stage.epochAfter - stage.epochBefore,
    ...figures,
    steps: stage.steps.map((taken) => {
      const { step, proof, startedAt, result, actedMs, evidence, done } = taken;
      // Objects that begin with a spread need several times the memory.
      const { id, kind, host, reason, failureTolerance, serving } = step;
      return {
        id,
        kind,
        host,
        reason,
        failureTolerance,
        serving,
        proof,
        startedAt: timeOf(startedAt),
        tookMs: stepTookMs(taken),
        result: done ? 'done' : result === 'done' ? 'gate not passed' : (result ?? 'begun'),
        actedMs,
        evidence,
        heldMs: done?.heldMs ?? null,
        gate: done?.gate ?? null,
      };
    }),
  };
}

function availabilityOf(
  { fromMs, bucketMs, acknowledged, gaps, absences = [] }: WriteSamples,
  work: readonly TimedWork[],
): AvailabilityReport {
  const causes = causesOf(gaps, work);
  return {
    startedAt: timeOf(fromMs),
    bucketMs,
    acknowledged,
    gaps: gaps.map((gap, index) => ({
      at: timeOf(gap.fromMs),
      tookMs: gap.toMs - gap.fromMs,
      cause: causes[index] ?? null,
    })),
    ...(absences.length > 0 && {
      absences: absences.map((span) => ({ from: timeOf(span.fromMs), to: timeOf(span.toMs) })),
    }),
  };
}

/** Every member, and every other host that the run worked on. */
function hostReports(state: RunState, picture: EnsemblePicture | null): RunReport['hosts'] {
  const { plan, stages, serversAtStop } = state;
  const reached = lastSafeEnsemble(state);
  const steps = stages.flatMap((stage) => stage.steps);
  const gate = steps.findLast(({ done }) => done !== null)?.done?.gate ?? stages[0]?.gate;
  const modes = new Map(
    [...(gate?.servers ?? []), ...serversAtStop].map(({ address, mode }) => [address, mode]),
  );
  const { from, to } = plan.observers ?? noObservers;
  const observers = state.status === 'finished' ? to : from;
  const [before, after] = [
    [...plan.from, ...from],
    [...reached, ...observers],
  ];
  // A recovery works on all its hosts at once, in tasks and not in steps.
  const recovered = runKindOf(plan).kind !== 'recovery' ? [] : [...plan.to, ...to];
  const planned = [...plan.stages.map((stage) => stage.ensemble), recovered];
  return addressesIn(plan.from, ...planned, from, observers).flatMap((address) => {
    const taken = steps.filter(({ step }) => step.host === address);
    const [idBefore, idAfter] = [idOf(before, address) ?? null, idOf(after, address) ?? null];
    const joined = planned.findLast((ensemble) => idOf(ensemble, address) !== undefined);
    const id = idAfter ?? idBefore ?? idOf(joined ?? [], address);
    const isTouched = taken.length > 0 || idOf(recovered, address) !== undefined;
    if (id === undefined || (!isTouched && idBefore === null && idAfter === null)) return [];
    const wasObserver = idOf(from, address) !== undefined && idAfter === null;
    const isLost = state.lost.some((member) => member.address === address);
    const isObserver = idOf(observers, address) !== undefined;
    const isSilent = isLost || (wasObserver && !isObserver);
    const mode = isSilent ? null : isObserver ? 'observer' : modes.get(address);
    return {
      address,
      id,
      idBefore,
      idAfter,
      role: mode === undefined ? 'unknown' : mode === 'standalone' ? 'leader' : (mode ?? 'silent'),
      isMissing: isLost
        ? idAfter !== null
        : picture?.servers.some((server) => server.address === address && server.missing) === true,
      steps: taken.map(({ step }) => ({ id: step.id, kind: step.kind })),
      tookMs: taken.reduce((sum, step) => sum + (stepTookMs(step) ?? 0), 0),
    };
  });
}

/** A repeated step keeps the same files under the same name. */
function keptDisksIn(records: readonly JournalRecord[]): Pick<ReportBody, 'keptDisks'> {
  const kept = records.flatMap((record) => (record.kind === 'disk-kept' ? [record.kept] : []));
  const keptDisks = [...new Map(kept.map((disk) => [`${disk.host} ${disk.name}`, disk])).values()];
  return keptDisks.length === 0 ? {} : { keptDisks };
}
