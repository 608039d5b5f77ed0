// The events of a run. Each line of the journal is one event as a JSON object, and fold-journal.ts computes
// the state of the run from these lines.
//
// Every later release must read what an earlier one wrote. So a field is never renamed or removed, and a new
// field is optional.

import * as z from 'zod';
import { lostWritesSchema } from '../../model/write-probe.js';
import { dependentTimesSchema } from '../contract/dependent.js';
import { failureSchema } from '../contract/failure.js';
import { lostMemberSchema } from '../contract/lost-member-schemas.js';
import { remainingDefectSchema } from '../contract/member-check-schemas.js';
import { knownObserverSchema } from '../contract/observer.js';
import { approvalRequestSchema, approvalScopes, approvalSources } from '../contract/approvals.js';
import { serverReportSchema } from '../../model/server-report.js';
import { taskOutputsSchema, taskPartSchema, taskPlaceSchema } from '../contract/task-data.js';
import { agentEndedSchema, agentsListedSchema, agentsProgressSchema } from '../contract/task-data-dcos.js';
import { narrowChecks, taskKinds } from '../contract/task-kinds.js';
import { runSettingsSchema } from '../contract/settings.js';
import { stepKinds } from '../../model/stage.js';
import { planSchema, shortcutsSchema, stageSchema } from '../../planner/plan.js';
import { finalVerdictSchema } from '../contract/final-verdict.js';
import { keptDiskSchema } from '../contract/kept-disk.js';
import { pendingChangeSchema, processComparisonSchema } from '../contract/process-schemas.js';

const address = z.string().min(1);
const addresses = z.array(address).readonly();
const ensemble = z.array(z.object({ id: z.int().min(0), address }).readonly()).readonly();
const strings = z.array(z.string()).readonly();
const count = z.int().min(0);
const stage = z.int().min(1);
const ms = z.number().min(0);
const result = z.enum(['done', 'failed', 'unknown']);

/** `apply` changes the real cluster, a rehearsal a lab that is started for it, a simulation nothing real. */
export const purposeSchema = z.enum(['apply', 'rehearsal', 'simulation']);
export type Purpose = z.infer<typeof purposeSchema>;

/** The inputs of a simulation besides plan and settings. The same inputs give the same simulation. */
const simulationFactsSchema = z.object({
  seed: z.int(),
  /** The number of faults to inject. */
  faults: count,
  clients: z.int().min(1),
  /** The time between two writes of one client. */
  pauseMs: ms,
  /** Members that are down from the beginning. */
  down: addresses,
});
export type SimulationFacts = Readonly<z.infer<typeof simulationFactsSchema>>;

/**
 * The options of a run that are not in its plan, its settings or its approvals. `resume` and `rollback` keep
 * them, except `ignore`, which applies to one command.
 */
const runOptionsSchema = z.object({
  /** False after `--no-backup`. */
  backup: z.boolean(),
  /** `--ignore`: the checks whose failures do not stop this command. */
  ignore: z.array(z.enum(taskKinds)).readonly(),
  /** The narrower names of `--ignore`. Earlier releases would refuse them in `ignore`. */
  ignoreNarrow: z.array(z.enum(narrowChecks)).readonly().optional(),
  /** Set after `--ignore operator`. Earlier releases would refuse that name in both lists. */
  ignoreOperator: z.literal(true).optional(),
  /** Set after `--allow-task-loss`. */
  allowTaskLoss: z.literal(true).optional(),
  /** Set after `--clients-ready`. */
  clientsReady: z.literal(true).optional(),
  /** `--give-up-disk`. */
  givenUpDisks: addresses.optional(),
  /** Set if the run asks before it restarts the only member that the clients know. */
  askAboutClients: z.literal(true).optional(),
  /** Set after `--soak` of `resume` or `rollback`. It replaces the length in the plan. */
  soakMs: ms.optional(),
  /** The clients of the write probe, and the time between two writes of one client. */
  load: z.object({ clients: z.int().min(1), pauseMs: ms }),
  /** Which of `--notify-command` and `--notify-url` were given. The journal omits their secret values. */
  notify: z.array(z.enum(['command', 'url'])).readonly(),
});
export type RunOptions = Readonly<z.infer<typeof runOptionsSchema>>;

/**
 * What a process records about itself when it starts, resumes or rolls back a run. Succession 0.1.0 wrote
 * none of these fields.
 */
const processFields = {
  /** The commit that the program was built from. */
  commit: z.string().optional(),
  /** The options from this record on. A simulation has none. */
  options: runOptionsSchema.optional(),
  /** `--force`. It applies to this process only. */
  force: z.literal(true).optional(),
};

/**
 * The proof that the run made before a step. It covers all steps from the observed state to the stage's end.
 */
export const stepProofSchema = z.object({
  /** How many further faults these steps tolerate. */
  faults: count,
  /** How many states the proof explored. */
  states: count,
});
export type StepProof = Readonly<z.infer<typeof stepProofSchema>>;

/**
 * A step as the engine chose it. The `id` `2.3` means the third step that was taken in stage 2. If the leader
 * has changed, that can be another action than step 2.3 of the plan.
 */
export const takenStepSchema = z.object({
  id: z.string(),
  kind: z.enum(stepKinds),
  host: address,
  reason: z.string(),
  failureTolerance: z.int(),
  serving: addresses,
});
export type TakenStep = Readonly<z.infer<typeof takenStepSchema>>;

const stepActionSchema = takenStepSchema.pick({ kind: true, host: true });
/** What a step does, and on which host. */
export type StepAction = Readonly<z.infer<typeof stepActionSchema>>;
const stepActions = z.array(stepActionSchema.readonly()).readonly();

/**
 * The server list that a ZooKeeper process read at its start. Once the run rewrites `zoo.cfg`, the file no
 * longer shows which list the running process has, so the journal must remember it. `process` identifies the
 * process as in `HostObservation`. `observers` is omitted if the list had none.
 */
const loadedListSchema = z.object({
  address,
  process: z.string(),
  ensemble,
  observers: ensemble.optional(),
});
export type LoadedList = Readonly<z.infer<typeof loadedListSchema>>;

/**
 * What a gate observed when it passed. `epoch` is the epoch of all serving members, or null if no member had
 * to serve, as in a planned outage.
 */
export const gateEvidenceSchema = z.object({
  leader: address.nullable(),
  epoch: z.int().nullable(),
  servers: z.array(serverReportSchema).readonly(),
});
export type GateEvidence = Readonly<z.infer<typeof gateEvidenceSchema>>;

/** The dependent service since the last record with this field. Omitted if the platform has none. */
const mesos = dependentTimesSchema.optional();

/** The operator's decision to go on without members, which `resume` and `rollback` take with `--down` and `--gone`. */
const givenUpSchema = z.object({
  members: z.array(lostMemberSchema).readonly(),
  /** The stage that the run has reached. See `withoutMembers` for what becomes of the later ones. */
  stage,
  /** Whether the operator has agreed that the remaining steps of that stage stop the service. */
  acceptsOutage: z.boolean(),
});
export type GivenUp = Readonly<z.infer<typeof givenUpSchema>>;

/** The server lists of the processes that the run has observed for the first time. */
const loaded = z.array(loadedListSchema).readonly().optional();

const header = {
  seq: count,
  at: z.iso.datetime(),
  /** The first 16 hex digits of the SHA-256 of the line before. With it, a reader notices an edited line. */
  previous: z.string(),
  /** Present if the clock of this machine was set since the record before. Durations subtract this jump. */
  clockSetMs: z.int().optional(),
};

function event<Kind extends string, Payload extends z.ZodRawShape>(kind: Kind, payload: Payload) {
  return z.object({ ...header, kind: z.literal(kind), ...payload });
}

/** One line of the journal: an event with its number, its time and the digest of the line before. */
export const journalRecordSchema = z.discriminatedUnion('kind', [
  event('run-started', {
    schema: z.enum([
      'succession.journal/1',
      'succession.journal/2',
      'succession.journal/3',
      'succession.journal/4',
      'succession.journal/5',
      'succession.journal/6',
      'succession.journal/7',
      'succession.journal/8',
      'succession.journal/9',
      'succession.journal/10',
      'succession.journal/11',
    ]),
    version: z.string(),
    run: z.string(),
    purpose: purposeSchema,
    cluster: z.string(),
    /** The absolute path of the operator's cluster file. At its end, the run writes the new members there. */
    clusterFile: z.string(),
    by: z.string(),
    plan: planSchema,
    settings: runSettingsSchema,
    /** Omitted if the ensemble has no observers. */
    observers: z.array(knownObserverSchema).readonly().optional(),
    /** The value of `--approve`, if that option was given. */
    approvals: z.enum(approvalScopes).optional(),
    simulation: simulationFactsSchema.optional(),
    /** The defects of members that the plan does not repair. Only the report reads them. Omitted if there are none. */
    defects: z.array(remainingDefectSchema.readonly()).readonly().optional(),
    ...processFields,
  }),
  event('run-resumed', { by: z.string(), version: z.string(), ...processFields }),
  event('stage-started', { stage, ...gateEvidenceSchema.shape, loaded }),
  event('step-intent', {
    step: takenStepSchema,
    proof: stepProofSchema.optional(),
    /** The shortcuts that the platform may take beside this step. The evidence of `step-acted` says what it has done. */
    shortcuts: shortcutsSchema.optional(),
    /** The only instance of the host that the step may stop, such as the UID of a pod. Empty: there was none. */
    instance: z.string().optional(),
    loaded,
  }),
  event('step-acted', {
    id: z.string(),
    result,
    evidence: strings,
    /** For an unknown result: what to check if the next tries end in the same way. */
    remedy: z.string().optional(),
  }),
  event('step-done', {
    id: z.string(),
    /** The time from `step-intent` until the gate after the step passed. */
    tookMs: ms,
    /** For how long all conditions of that gate had been met when it passed. */
    heldMs: ms,
    gate: gateEvidenceSchema,
    mesos,
    loaded,
  }),
  event('approval-requested', approvalRequestSchema.shape),
  event('approval-given', { id: z.string(), by: z.string(), via: z.enum(approvalSources), from: z.string() }),
  event('task-intent', {
    id: z.string(),
    task: z.enum(taskKinds),
    place: taskPlaceSchema,
    part: taskPartSchema.optional(),
    sentence: z.string(),
  }),
  event('agents-listed', agentsListedSchema.shape),
  event('agent-ended', agentEndedSchema.shape),
  event('task-acted', {
    id: z.string(),
    result,
    evidence: strings,
    agents: agentsProgressSchema.optional(),
  }),
  event('task-done', {
    id: z.string(),
    tookMs: ms,
    evidence: strings,
    outputs: taskOutputsSchema,
    agents: agentsProgressSchema.optional(),
    /** Set if the evidence has nothing unusual, so that a short log leaves it out. */
    isRoutine: z.literal(true).optional(),
    /** The operator who ignored the failure of this task with `--ignore`, or null if the task succeeded. */
    ignoredBy: z.string().nullable(),
    mesos,
  }),
  /** The data of the server on `host` differ from the leader's, so it will start again from an empty disk. */
  event('reseed', { stage, host: address, evidence: z.string() }),
  /** A step has kept the files of a member. Releases before 0.4.0 can't read this line, and say so. */
  event('disk-kept', {
    schema: z.literal('succession.journal/9'),
    kept: keptDiskSchema,
    /** The run has copied the files because writes were lost, or the data of the members differed. */
    afterLoss: z.literal(true).optional(),
  }),
  /** The run is about to restart the Mesos master on `host`, which is elected but does not work. */
  event('mesos-restart', { schema: z.literal('succession.journal/9'), host: address }),
  /**
   * The process on `host`, before or after a restart that is to change it. `steps`: how many steps the stage had taken. `process` is
   * null for a server that was stopped or not read. With `stops`, the run stops for the changes that are `missing`.
   * `doubtful`: changes that the server lacks, and that its files may no longer ask for.
   */
  event('process-read', {
    schema: z.literal('succession.journal/10'),
    stage,
    host: address,
    when: z.enum(['before', 'after']),
    steps: count,
    process: processComparisonSchema.nullable(),
    stops: z.literal(true).optional(),
    missing: z.array(pendingChangeSchema.readonly()).readonly().optional(),
    doubtful: z.array(pendingChangeSchema.readonly()).readonly().optional(),
  }),
  /** The remaining steps of a stage are not the `planned` ones: another member leads, or see `unneededSteps`. */
  event('steps-reordered', {
    leader: address.nullable(),
    /** The leader of the dependent service, if its step now comes later. */
    postponed: address.optional(),
    planned: stepActions,
    remaining: stepActions,
  }),
  /** Something has failed, so the remaining steps are proved for fewer further faults than before. */
  event('fewer-faults-tolerated', { before: count, after: count, remaining: stepActions }),
  event('stage-done', { stage, ensemble, epoch: z.int().nullable() }),
  /** Before a rollback, the run will remove the seeds on these hosts: servers that only copy the data. */
  event('seeds-given-up', { by: z.string(), hosts: addresses }),
  /** Releases that know only version 1 of the journal can't read this line, and say so. */
  event('members-given-up', {
    schema: z.literal('succession.journal/2'),
    by: z.string(),
    ...givenUpSchema.shape,
  }),
  /** The run gives up the stage `undoes`. The added `stage` leads back to the ensemble before that stage. */
  event('rollback-started', {
    by: z.string(),
    undoes: stage,
    stage: stageSchema,
    version: z.string().optional(),
    ...processFields,
  }),
  /** `seen`: the errors of hosts or connections behind the reason. */
  event('run-paused', { reason: z.string(), seen: strings.optional(), mesos }),
  event('run-stopped', {
    failure: failureSchema,
    /** What the servers reported at the stop. Omitted if `failure` has that, or if they were not asked. */
    servers: z.array(serverReportSchema).readonly().optional(),
    mesos,
  }),
  event('writes-verified', {
    acknowledged: count,
    members: z.array(lostWritesSchema).readonly(),
  }),
  /** `verdict`: absent after a restore, and before Succession 0.6.0. */
  event('run-finished', { mesos, verdict: finalVerdictSchema.optional() }),
  event('run-abandoned', { by: z.string(), reason: z.string() }),
]);

export type JournalRecord = Readonly<z.infer<typeof journalRecordSchema>>;

type Event<Record_> = Record_ extends JournalRecord ? Omit<Record_, keyof typeof header> : never;

/** An event as the engine reports it. The journal adds number, time and digest. */
export type RunEvent = Event<JournalRecord>;
