// The events of a run: one JSON object in each line of the journal. The state of a run is folded from them.

import * as z from 'zod';
import { lostWritesSchema } from '../../model/write-probe.js';
import { failureSchema } from '../contract/failure.js';
import { knownObserverSchema } from '../contract/observer.js';
import { approvalRequestSchema, approvalScopes, approvalSources } from '../contract/approvals.js';
import { serverReportSchema } from '../../model/server-report.js';
import { taskOutputsSchema, taskPartSchema, taskPlaceSchema } from '../contract/task-data.js';
import { agentEndedSchema, agentsListedSchema, agentsProgressSchema } from '../contract/task-data-dcos.js';
import { taskKinds } from '../contract/task-kinds.js';
import { runSettingsSchema } from '../contract/settings.js';
import { stepKinds } from '../../model/stage.js';
import { planSchema, stageSchema } from '../../planner/plan.js';

const address = z.string().min(1);
const addresses = z.array(address).readonly();
const ensemble = z.array(z.object({ id: z.int().min(0), address }).readonly()).readonly();
const strings = z.array(z.string()).readonly();
const count = z.int().min(0);
const stage = z.int().min(1);
const ms = z.number().min(0);
const result = z.enum(['done', 'failed', 'unknown']);

/** A rehearsal runs on a lab of its own, a simulation on simulated servers. */
export const purposeSchema = z.enum(['apply', 'rehearsal', 'simulation']);
export type Purpose = z.infer<typeof purposeSchema>;

/** What a simulation depends on, besides plan and settings: the same values repeat it. */
const simulationFactsSchema = z.object({
  seed: z.int(),
  /** Number of faults to inject. */
  faults: count,
  clients: z.int().min(1),
  /** Between two writes of a client. */
  pauseMs: ms,
  /** Members that are down from the beginning. */
  down: addresses,
});
export type SimulationFacts = Readonly<z.infer<typeof simulationFactsSchema>>;

/** The options that shape a run, besides those in its plan, its settings and its approvals. All but `ignore` hold until the run ends. */
const runOptionsSchema = z.object({
  /** False: `--no-backup`. */
  backup: z.boolean(),
  /** `--ignore`: the checks whose failures do not stop this command. */
  ignore: z.array(z.enum(taskKinds)).readonly(),
  /** The clients of the write probe, and the time between two writes of one client. */
  load: z.object({ clients: z.int().min(1), pauseMs: ms }),
  /** Which of `--notify-command` and `--notify-url` were given. Their values can be secret, and are not in the journal. */
  notify: z.array(z.enum(['command', 'url'])).readonly(),
});
export type RunOptions = Readonly<z.infer<typeof runOptionsSchema>>;

/** What a process says about itself when it starts, resumes or rolls back a run. Succession 0.1.0 wrote none of these fields. */
const processFields = {
  /** The commit that the program was built from. */
  commit: z.string().optional(),
  /** The options from this record on. A simulation has none. */
  options: runOptionsSchema.optional(),
  /** `--force`. It holds for this process only. */
  force: z.literal(true).optional(),
};

/** What was proved before a step: from the observed state to the end of the stage. */
export const stepProofSchema = z.object({
  /** Further faults that the rest tolerates. */
  faults: count,
  /** States explored. */
  states: count,
});
export type StepProof = Readonly<z.infer<typeof stepProofSchema>>;

/** A step as the engine chose it. `id` counts the steps that were taken: `<stage>.<n>`. */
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

/** The server list that a process was started with. `process`: see `HostObservation`. `observers`: absent if there were none. */
const loadedListSchema = z.object({
  address,
  process: z.string(),
  ensemble,
  observers: ensemble.optional(),
});
export type LoadedList = Readonly<z.infer<typeof loadedListSchema>>;

/** What a gate saw when it passed. `epoch`: the common one of all serving members; null when none had to serve. */
export const gateEvidenceSchema = z.object({
  leader: address.nullable(),
  epoch: z.int().nullable(),
  servers: z.array(serverReportSchema).readonly(),
});
export type GateEvidence = Readonly<z.infer<typeof gateEvidenceSchema>>;

/** Lists of the processes that were observed for the first time. */
const loaded = z.array(loadedListSchema).readonly().optional();

const header = {
  seq: count,
  at: z.iso.datetime(),
  /** The first 16 hex digits of the SHA-256 of the line before. */
  previous: z.string(),
  /** By how much the clock of this machine was set since the record before; absent: it was not. */
  clockSetMs: z.int().optional(),
};

function event<Kind extends string, Payload extends z.ZodRawShape>(kind: Kind, payload: Payload) {
  return z.object({ ...header, kind: z.literal(kind), ...payload });
}

/** An event as the journal has it. */
export const journalRecordSchema = z.discriminatedUnion('kind', [
  event('run-started', {
    schema: z.literal('succession.journal/1'),
    version: z.string(),
    run: z.string(),
    purpose: purposeSchema,
    cluster: z.string(),
    /** The operator's cluster file, absolute: the run writes the new members into it at the end. */
    clusterFile: z.string(),
    by: z.string(),
    plan: planSchema,
    settings: runSettingsSchema,
    /** Absent: the ensemble has none. */
    observers: z.array(knownObserverSchema).readonly().optional(),
    /** What must be approved; absent: nothing. */
    approvals: z.enum(approvalScopes).optional(),
    simulation: simulationFactsSchema.optional(),
    ...processFields,
  }),
  event('run-resumed', { by: z.string(), version: z.string(), ...processFields }),
  event('stage-started', { stage, ...gateEvidenceSchema.shape, loaded }),
  event('step-intent', { step: takenStepSchema, proof: stepProofSchema.optional(), loaded }),
  event('step-acted', { id: z.string(), result, evidence: strings }),
  event('step-done', {
    id: z.string(),
    /** From the intent until the gate passed. */
    tookMs: ms,
    /** How long the conditions of the gate had held when it passed. */
    heldMs: ms,
    gate: gateEvidenceSchema,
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
    /** The operator who ignored the failure of this task; null: it succeeded. */
    ignoredBy: z.string().nullable(),
  }),
  /** The data of a replica differ: this host starts again from an empty disk. */
  event('reseed', { stage, host: address, evidence: z.string() }),
  /** The remaining steps of a stage are not the `planned` ones. */
  event('steps-reordered', { leader: address.nullable(), planned: stepActions, remaining: stepActions }),
  /** The remaining steps are proved for fewer further faults than before: something has failed. */
  event('fewer-faults-tolerated', { before: count, after: count, remaining: stepActions }),
  event('stage-done', { stage, ensemble, epoch: z.int().nullable() }),
  /** Before a rollback, the run is about to remove the servers that only copy the data on these hosts. */
  event('seeds-given-up', { by: z.string(), hosts: addresses }),
  /** The run leaves the stage `undoes`. `stage` leads back to the ensemble before it. */
  event('rollback-started', {
    by: z.string(),
    undoes: stage,
    stage: stageSchema,
    version: z.string().optional(),
    ...processFields,
  }),
  event('run-paused', { reason: z.string() }),
  event('run-stopped', { failure: failureSchema }),
  event('writes-verified', {
    acknowledged: count,
    members: z.array(lostWritesSchema).readonly(),
  }),
  event('run-finished', {}),
  event('run-abandoned', { by: z.string(), reason: z.string() }),
]);

export type JournalRecord = Readonly<z.infer<typeof journalRecordSchema>>;

type Event<Record_> = Record_ extends JournalRecord ? Omit<Record_, keyof typeof header> : never;

/** An event as the engine reports it. The journal adds number, time and digest. */
export type RunEvent = Event<JournalRecord>;
