// The report of a run as data: the document `succession.report/1`, which the change board reads.

import * as z from 'zod';
import { dependentTimesSchema } from '../../engine/contract/dependent.js';
import { failureSchema } from '../../engine/contract/failure.js';
import { lostMemberSchema, offeredCommandSchema } from '../../engine/contract/lost-member-schemas.js';
import { remainingDefectSchema } from '../../engine/contract/member-check-schemas.js';
import { gateEvidenceSchema, stepProofSchema, takenStepSchema } from '../../engine/journal/events.js';
import { stageKindSchema, versionStepSchema } from '../../planner/plan.js';
import { taskOutputsSchema } from '../../engine/contract/task-data.js';
import { lostWritesSchema } from '../../model/write-probe.js';
import { taskKinds } from '../../engine/contract/task-kinds.js';
import { recoverySchema } from '../../planner/recovery/recovery.js';
import { moveSchema } from '../../planner/work/move.js';
import { finalVerdictSchema } from '../../engine/contract/final-verdict.js';
import { keptDiskSchema } from '../../engine/contract/kept-disk.js';
import { restoreSchema } from '../../planner/restore/restore.js';

const count = z.int().min(0);
const time = z.iso.datetime();
const ms = z.number().min(0);
const address = z.string();
const strings = z.array(z.string()).readonly();
const ensemble = z.array(z.object({ id: z.int(), address }).readonly()).readonly();

/** What the write probe measured. Times in which it did not run are no gaps. */
const writeFigures = {
  acknowledged: count,
  longestGapMs: ms,
  /** Sum of the gaps longer than 500 ms. */
  unavailableMs: ms,
  /** The time that was not measured, because the SSH tunnels to the members were broken. Absent: there was none. */
  cutOffMs: ms.optional(),
  /** The time that was not measured, because no process worked on the run. Absent: there was none. */
  absentMs: ms.optional(),
};

const step = takenStepSchema.extend({
  startedAt: time,
  /** Until the gate passed or the step was interrupted; null: neither happened. */
  tookMs: ms.nullable(),
  result: z.string(),
  /** Duration of the action without its gate; null: unknown. */
  actedMs: ms.nullable(),
  /** Output of the action. */
  evidence: strings,
  /** How long the conditions of the gate held without a break; null: the gate did not pass. */
  heldMs: ms.nullable(),
  gate: gateEvidenceSchema.nullable(),
  /** The proof of the rest of the stage before the step. */
  proof: stepProofSchema.nullable(),
});

const stage = z.object({
  stage: z.int().min(1),
  kind: stageKindSchema,
  method: z.enum(['restart', 'reconfigure']),
  /** Whether its steps `restart` reboot their hosts. Absent: no. */
  reboots: z.literal(true).optional(),
  /** `replace 10.10.0.158 by 10.10.0.230, id 2`. */
  title: z.string(),
  reason: z.string(),
  /** The versions of ZooKeeper before and after it. Absent: it is no stage of an upgrade. */
  upgrade: versionStepSchema.optional(),
  /** The member that the stage moves, and its machines. Absent: it is no such stage. */
  move: moveSchema.optional(),
  from: ensemble,
  ensemble,
  startedAt: time,
  endedAt: time.nullable(),
  tookMs: ms.nullable(),
  /** Difference of the epochs: each election adds at least 1. */
  elections: z.int().nullable(),
  ...writeFigures,
  steps: z.array(step).readonly(),
});

const task = z.object({
  id: z.string(),
  kind: z.enum(taskKinds),
  sentence: z.string(),
  startedAt: time,
  tookMs: ms.nullable(),
  result: z.string(),
  evidence: strings,
  /** What later steps and tasks use. */
  outputs: taskOutputsSchema,
  /** Who continued in spite of a failed check. */
  ignoredBy: z.string().nullable(),
});

const availability = z.object({
  startedAt: time,
  bucketMs: ms,
  /** Acknowledged writes in each bucket; null: not measured. */
  acknowledged: z.array(count.nullable()).readonly(),
  /** Gaps longer than 500 ms. `cause`: id of the step or task; null: between them. */
  gaps: z.array(z.object({ at: time, tookMs: ms, cause: z.string().nullable() })).readonly(),
  /** The periods of `absentMs` that are longer than 500 ms. Absent: none. */
  absences: z
    .array(z.object({ from: time, to: time }))
    .readonly()
    .optional(),
});

const host = z.object({
  address,
  /** Its present id; after its removal, its last one. */
  id: z.int(),
  idBefore: z.int().nullable(),
  /** At the last finished stage. */
  idAfter: z.int().nullable(),
  /** As seen last. `silent`: it did not serve. */
  role: z.enum(['leader', 'follower', 'observer', 'silent', 'unknown']),
  /** Whether it should have served and did not. */
  isMissing: z.boolean(),
  steps: z.array(z.object({ id: z.string(), kind: takenStepSchema.shape.kind })).readonly(),
  /** Sum of its steps with their gates. */
  tookMs: ms,
});

/** The fields have the meaning of `EnsembleHealth`. */
const health = z.object({
  leaders: strings,
  serving: strings,
  otherFollowers: strings,
  list: ensemble,
  votes: count,
  quorum: count,
  writes: z.enum(['yes', 'no', 'unknown']),
  failureTolerance: z.int().nullable(),
});

/** A value of one running server that its restart has changed, or was to change. A secret value is `…`. */
const value = z.object({
  host: address,
  /** Such as `heap`, `-Djute.maxbuffer`, `tickTime`, `version` or `quorum certificate`. */
  name: z.string(),
  /** Null: the server lacked the option, was stopped, or was not read. */
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** What its files asked for; null: no such option. Absent: the files showed no change. */
  asked: z.string().nullable().optional(),
  result: z.enum(['in-force', 'not-in-force', 'not-read']),
});

export const reportSchema = z.object({
  schema: z.literal('succession.report/1'),
  run: z.string(),
  purpose: z.string(),
  cluster: z.string(),
  /** As the operator has named it. Absent or empty: it is not known. */
  clusterFile: z.string().optional(),
  platform: z.string(),
  /** `replace 5 of 5 masters`. */
  change: z.string(),
  /** The lines that the plan writes into `zoo.cfg`, as `KEY=VALUE`. Absent: none. */
  settings: strings.optional(),
  /** The changes of ZooKeeper that an upgrade leaves to the operator, each with its remedy. Absent: none. */
  upgradeNotes: strings.optional(),
  /** The stage that the run rolls back. Absent: the run is no rollback. */
  undoes: z.int().min(1).optional(),
  /** The source of the data and the lost hosts, as the operator confirmed them. Absent: the run is no recovery. */
  recovery: recoverySchema.optional(),
  /** What the plan of a restore has said. The `outputs` of its tasks have the result. Absent: the run is no restore. */
  restore: restoreSchema.optional(),
  /** Why a restore has stopped, if that is what happened to members. */
  memberTrouble: z.string().optional(),
  /** Version of succession that started the run. */
  program: z.string(),
  /** The commit that this version was built from. Absent for a run of Succession 0.1.0. */
  commit: z.string().optional(),
  /** SHA-256 of the plan, as on the change request. */
  plan: z.string(),
  by: z.string(),
  /** `interrupted`: no process works on the run, and the journal has no end. */
  status: z.enum(['running', 'paused', 'stopped', 'finished', 'abandoned', 'interrupted']),
  startedAt: time,
  endedAt: time,
  tookMs: ms,
  resumes: count,
  zookeeper: z.string(),
  from: ensemble,
  to: ensemble,
  /** The ensemble of the last finished stage. */
  reached: ensemble,
  stagesPlanned: count,
  /** Stages and tasks that were started. */
  stages: z.array(stage).readonly(),
  tasks: z.array(task).readonly(),
  total: z.object({ ...writeFigures, elections: z.int().nullable() }),
  /** What the run has observed of Mesos. Absent: nothing, as in a rehearsal. */
  mesos: dependentTimesSchema.optional(),
  /** What the plan expected of the whole run. */
  expected: z.object({ unavailableMs: ms, elections: count, withoutMesosLeaderMs: ms.optional() }),
  /** Null: the ledger of the write probe is missing. */
  availability: availability.nullable(),
  hosts: z.array(host).readonly(),
  /** The ensemble as it was seen last; null: it was not seen. */
  health: health.nullable(),
  /** The time of the gate that saw `health` and the roles of `hosts`. Absent: they are those at the end of the run. */
  healthSeenAt: time.optional(),
  approvals: z
    .array(
      z.object({
        id: z.string(),
        question: z.string(),
        about: strings,
        requestedAt: time,
        given: z.object({ at: time, by: z.string(), via: z.string(), from: z.string() }).nullable(),
      }),
    )
    .readonly(),
  /** The events of the run, without those within a stage that went as planned. */
  history: z.array(z.object({ at: time, text: z.string() })).readonly(),
  /** Acknowledged writes, looked up on each member at the end; null: not done yet. */
  verifiedWrites: z
    .object({
      acknowledged: count,
      lost: count,
      members: z.array(lostWritesSchema).readonly(),
    })
    .nullable(),
  /** The stops for missing writes, or in the soak, also if the run has finished since. Absent: none. */
  alarms: z
    .array(
      z
        .object({ at: time, code: z.enum(['lost-writes', 'soak']), message: z.string(), seen: strings })
        .readonly(),
    )
    .readonly()
    .optional(),
  /** The updates of Mesos agents in which tasks were lost or have ended, also before a `resume`. Absent: none. */
  agentNotes: z
    .array(z.object({ agent: address, lostTasks: count, seen: z.string() }).readonly())
    .readonly()
    .optional(),
  /** What the checks of `status` have found at the end. Absent: they have not run. */
  verdict: finalVerdictSchema.optional(),
  deviations: strings,
  /** Planned steps that the run has left out, such as `fence zk2: already done`. Absent: none. */
  unneededSteps: strings.optional(),
  /** The servers that the operator gave up during the run, and the commands that follow from that. Absent: none. */
  lost: z
    .object({
      members: z.array(lostMemberSchema).readonly(),
      commands: z.array(offeredCommandSchema.readonly()).readonly(),
    })
    .optional(),
  /** The defects of members that the run has found at its start, and does not repair. Absent: none. */
  defects: z.array(remainingDefectSchema.readonly()).readonly().optional(),
  /** The disks that the run has kept before it emptied them or started their servers. Absent: none. */
  keptDisks: z.array(keptDiskSchema).readonly().optional(),
  /** What the restarts have changed in the servers, and what could not be compared. Absent: nothing. */
  effects: z
    .object({
      values: z.array(value.readonly()).readonly(),
      /** `lacks`: the name of a change that the server lacks, and that its files may no longer ask for. */
      notCompared: z
        .array(z.object({ host: address, seen: z.string(), lacks: z.string().optional() }).readonly())
        .readonly(),
    })
    .optional(),
  failure: failureSchema.nullable(),
  /** Set if the run is unfinished, and only `resume` leads on. */
  canRollBack: z.literal(false).optional(),
  /** Null: the servers were real. `injected`: one line for each fault that occurred. */
  simulation: z.object({ seed: z.int(), faults: count, injected: strings }).nullable(),
});

export type RunReport = Readonly<z.infer<typeof reportSchema>>;
/** A report without the fingerprint of the plan. */
export type ReportBody = Omit<RunReport, 'plan'>;
export type ValueReport = Readonly<z.infer<typeof value>>;
export type HostReport = RunReport['hosts'][number];
export type StageReport = RunReport['stages'][number];
export type StepReport = StageReport['steps'][number];
export type TaskReport = RunReport['tasks'][number];
export type AvailabilityReport = NonNullable<RunReport['availability']>;

/** What the write probe measured in a window of time. */
export type WriteFigures = Pick<StageReport, keyof typeof writeFigures>;
