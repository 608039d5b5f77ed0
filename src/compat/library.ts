// The functions of the library whose arguments or results differed in release db89dd94. Each accepts both
// forms.
//
// Plans and journal records are JSON documents. They are accepted with the former names, and always returned
// with today's.

import { schemaFaults, valueBy } from '../model/schema-faults.js';
import { open } from 'node:fs/promises';
import { eventMessage } from '../engine/journal/event-registry.js';
import type { JournalRecord } from '../engine/journal/events.js';
import { foldJournal as fold } from '../engine/journal/fold-journal.js';
import { type JournalReading, readJournal as read } from '../engine/journal/read-journal.js';
import type { RunState as EngineState, TaskState } from '../engine/journal/run-state.js';
import { planMarkdown as markdown } from '../output/plan/change-request.js';
import { planText as text } from '../output/plan/plan-document.js';
import type { SummaryContext } from '../output/plan/summary.js';
import type { MeasuredTimes } from '../output/plan/timetable.js';
import type { Palette } from '../output/text/palette.js';
import { makePlan as plan } from '../planner/plan-change.js';
import { type Finding, type Plan, planSchema, type Stage } from '../planner/plan.js';
import type { PlanRequest as PlannerRequest, PlanResult } from '../planner/request.js';
import { checkPlan as check } from '../planner/verify/check-plan.js';
import { serviceFindings } from '../platforms/dcos/observe/services/service-findings.js';
import { currentPlan, isEarlierPlan } from '../migrations/plan.js';

// oxlint-disable-next-line typescript/no-explicit-any -- with any other type, programs that read this consent as a boolean would not compile
type OtherName = any;

/**
 * What the operator allows. `allowCascade` is the former name of `allowRebuild`, and counts if both are
 * given.
 */
export type Consents =
  | (Plan['consents'] & { readonly allowCascade?: OtherName })
  | (Omit<Plan['consents'], 'allowRebuild'> & {
      readonly allowCascade: boolean;
      readonly allowRebuild?: OtherName;
    });

/** A planned change. `parseAddress` has validated all addresses. */
export interface PlanRequest extends Omit<PlannerRequest, 'consents' | 'stageFindings'> {
  readonly consents: Consents;
  /** What the platform adds to the findings about the stages. As a method, it accepts functions of earlier releases. */
  readonly stageFindings?: { find(stages: readonly ChangeStage[]): readonly Finding[] }['find'];
}

/** `makePlan` never plans a recovery, and the functions of earlier programs do not accept that kind. */
type ChangeStage = Stage & { readonly kind: Exclude<Stage['kind'], 'recover'> };

function isChangeStage(stage: Stage): stage is ChangeStage {
  return stage.kind !== 'recover';
}

/** Plans a change, and proves the plan. Pure. */
export function makePlan({ consents, stageFindings, ...request }: PlanRequest): PlanResult {
  const { serviceGate } = request;
  const { allowRenumber, allowOutage } = consents;
  const allowRebuild = (consents.allowCascade ?? consents.allowRebuild) === true;
  const findings: Pick<PlannerRequest, 'stageFindings'> =
    serviceGate === undefined ? {} : { stageFindings: serviceFindings };
  const own: Pick<PlannerRequest, 'stageFindings'> =
    stageFindings === undefined
      ? {}
      : { stageFindings: (stages) => stageFindings(stages.filter(isChangeStage)) };
  return plan({ ...findings, ...own, ...request, consents: { allowRebuild, allowRenumber, allowOutage } });
}

/**
 * Checks only the form of a plan, and returns a sentence for each fault. It proves nothing: a plan that loses
 * writes can have a correct form. To find out whether a plan is safe, call `verify`.
 */
export function checkPlan(given: Plan): readonly string[] {
  if (!isEarlierPlan(given)) return check(given);
  const parsed = planSchema.safeParse(currentPlan(given));
  if (parsed.success) return check(parsed.data);
  return schemaFaults(planSchema, currentPlan(given)).map(
    ({ path, message }) => `${path.join('.')}: ${message}`,
  );
}

function converted(given: Plan): Plan {
  return isEarlierPlan(given) ? valueBy(planSchema, currentPlan(given), 'The plan') : given;
}

type MeasuredStep = MeasuredTimes['steps']['update'];

/** Durations of earlier runs, with the names of release db89dd94. */
interface FormerTimes {
  readonly steps: MeasuredTimes['steps'] & { readonly upgrade?: MeasuredStep };
  readonly duties: MeasuredTimes['tasks'];
  readonly source: MeasuredTimes['source'];
}

function currentTimes(measured: MeasuredTimes | FormerTimes | null): MeasuredTimes | null {
  if (measured === null || 'tasks' in measured) return measured;
  const { upgrade, ...steps } = measured.steps;
  const update = upgrade === undefined ? {} : { update: upgrade };
  return { steps: { ...steps, ...update }, tasks: measured.duties, source: measured.source };
}

/**
 * The whole plan as text for a terminal. Instead of `about`, the durations of earlier runs can be given
 * alone.
 */
export function planText(
  given: Plan,
  palette?: Palette,
  about: SummaryContext | FormerTimes | null = {},
): string {
  const context = about === null || 'steps' in about ? { measured: currentTimes(about) } : about;
  return text(converted(given), palette, context);
}

/** The plan as a change request in Markdown. `measured`: durations of earlier runs. */
export function planMarkdown(given: Plan, measured: MeasuredTimes | FormerTimes | null = null): string {
  return markdown(converted(given), currentTimes(measured));
}

/** `torn`: a last line that a crash cut off, and that the run never acted on; null: there is none. */
type LibraryReading =
  | (Extract<JournalReading, { readonly kind: 'read' }> & { readonly torn: string | null })
  | Exclude<JournalReading, { readonly kind: 'read' }>;

/**
 * Reads the journal of any release. Before its last 4 MB, `gate.servers` of a `step-done` can be left empty.
 * Throws only for errors of the file system.
 */
export async function readJournal(file: string): Promise<LibraryReading> {
  const reading = await read(file);
  return reading.kind === 'read' ? { ...reading, torn: await tornLine(file) } : reading;
}

/** Of a longer torn line, only the end is returned. */
const tornBytes = 1 << 20;

async function tornLine(file: string): Promise<string | null> {
  const handle = await open(file, 'r');
  try {
    const { size } = await handle.stat();
    const length = Math.min(size, tornBytes);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, size - length);
    const end = buffer.subarray(0, bytesRead);
    return end.toString('utf8', end.lastIndexOf(0x0a) + 1) || null;
  } finally {
    await handle.close();
  }
}

type TaskEnd = NonNullable<TaskState['done']>;

/** A task with the names of release db89dd94. */
interface Duty extends TaskState {
  readonly done:
    (TaskEnd & { readonly facts: Readonly<Record<string, string>>; readonly waivedBy: string | null }) | null;
}

/** Everything that the journal contains about a run. */
export interface RunState extends EngineState {
  /** When the run was last started or resumed, in ms since the epoch. */
  readonly sessionAt: number;
  /** The former name of `tasks`. */
  readonly duties: readonly Duty[];
  /** The former name of `verifiedWrites`. */
  readonly audit: EngineState['verifiedWrites'];
  /** `wantedAt` is the former name of `requestedAt`. */
  readonly approvals: readonly (EngineState['approvals'][number] & { readonly wantedAt: number })[];
  /** `message` says in a sentence how the run left its plan. */
  readonly deviations: readonly (EngineState['deviations'][number] & { readonly message: string })[];
}

/**
 * The state after all records, which follow the state `before`; null: there is none. Throws unless a run
 * begins with `run-started`.
 */
export function foldJournal(
  records: readonly JournalRecord[],
  before: (EngineState & { readonly sessionAt?: number }) | null = null,
): RunState | null {
  const state = fold(records, before);
  if (state === null) return null;
  const resumed = records.findLast(({ kind }) => kind === 'run-resumed');
  return {
    ...state,
    sessionAt: resumed === undefined ? (before?.sessionAt ?? state.startedAt) : Date.parse(resumed.at),
    duties: state.tasks.map(({ done, ...task }) => ({
      ...task,
      done: done && { ...done, facts: factsOf(done.outputs), waivedBy: done.ignoredBy },
    })),
    audit: state.verifiedWrites,
    approvals: state.approvals.map((approval) => ({ ...approval, wantedAt: approval.requestedAt })),
    deviations: state.deviations.map((record) => ({ ...record, message: eventMessage(record, state) ?? '' })),
  };
}

function factsOf({ configuration, authorityKey }: TaskEnd['outputs']): Readonly<Record<string, string>> {
  return {
    ...(configuration && {
      upgradeUrl: configuration.upgradeUrl,
      installUrl: configuration.installUrl,
      configurationPackage: configuration.package,
      previousPackage: configuration.previous.package,
      previousUrl: configuration.previous.upgradeUrl,
      masterList: configuration.masters.join(','),
      previousList: configuration.previous.masters.join(','),
    }),
    ...(authorityKey === undefined ? {} : { authorityKey: authorityKey ?? '' }),
  };
}
