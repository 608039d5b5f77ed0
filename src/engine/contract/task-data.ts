// What tasks store in the journal, and what they show while they run. It is typed data: views make the text.

import * as z from 'zod';
import { clientSessionsSchema } from './client-session-schemas.js';
import { formerClientsSchema } from './connected-client-schemas.js';
import { agentsProgressSchema, dcosOutputsSchema } from './task-data-dcos.js';
import {
  dataComparisonSchema,
  endedSessionsSchema,
  recoveryChoiceSchema,
} from '../../planner/recovery/recovery.js';
import { mesosLogFateSchema } from '../../planner/recovery/mesos-logs.js';
import { restoredZnodesSchema } from '../../planner/restore/restore.js';

const address = z.string().min(1);
const count = z.int().min(0);
const ms = z.number().min(0);

/** When a task runs. `stage` is the number of its stage, or null for `before-run` and `after-run`. */
export const taskPlaceSchema = z.object({
  when: z.enum(['before-run', 'before-stage', 'after-stage', 'after-run']),
  stage: z.int().min(1).nullable(),
});

export type TaskPlace = z.infer<typeof taskPlaceSchema>;

/** Several tasks can be one piece of work for the operator. This one is part `number` of `count`, from 1. */
export const taskPartSchema = z.object({ number: z.int().min(1), count: z.int().min(1) });

export type TaskPart = z.infer<typeof taskPartSchema>;

export const taskProgressSchema = z.discriminatedUnion('kind', [
  agentsProgressSchema,
  /** The task watches the ensemble and changes nothing until `until`, in ms since 1970. */
  z.object({ kind: z.literal('soak'), until: ms }),
  /** The task waits for the conditions in `for`. It gives up after `leftMs`, or never if that is null. */
  z.object({
    kind: z.literal('waiting'),
    for: z.array(z.string()).readonly(),
    leftMs: ms.nullable(),
  }),
  /** The task has handled `done` of `total` items. `what` names them: `hosts searched`. */
  z.object({ kind: z.literal('count'), what: z.string(), done: count, total: count }),
  /** One line for people: the output of a command, or what the task is doing. */
  z.object({ kind: z.literal('note'), text: z.string() }),
]);

export type TaskProgress = z.infer<typeof taskProgressSchema>;

/** A copy of a member's data from before the run. A member with its own `dataLogDir` has a `logFolder`. */
export const backupSchema = z.object({
  host: address,
  folder: z.string(),
  logFolder: z.string().optional(),
  bytes: count,
  /** The words that run a command there, if `host` is a pod. */
  commandPrefix: z.string().optional(),
});

export type Backup = Readonly<z.infer<typeof backupSchema>>;

// The order of the fields below is their order in schemas/ and in the JSON of a report.
const { authorityKey, ...firstDcosOutputs } = dcosOutputsSchema.shape;

/**
 * What tasks found out for later tasks, steps and the report. The journal stores it, so it has no secrets.
 */
export const taskOutputsSchema = z.object({
  ...firstDcosOutputs,
  /** The clients that were connected to the outgoing members before the run. */
  formerClients: z.array(formerClientsSchema).readonly().optional(),
  /** The copies of ZooKeeper's data from before the run. */
  backups: z.array(backupSchema).readonly().optional(),
  /** The new server list as the members' files have it. A `value` reads like `zk1:2888:3888`. */
  serverList: z
    .array(
      z.object({
        id: z.int().min(0),
        host: z.string(),
        value: z.string(),
        role: z.enum(['participant', 'observer']).default('participant'),
      }),
    )
    .readonly()
    .optional(),
  /** For each server in a container: lines such as `ZOO_MY_ID: "1"`, which give its next container the new server list. No lines: they are not known. */
  containerValues: z
    .array(z.object({ host: address, lines: z.array(z.string()).readonly() }))
    .readonly()
    .optional(),
  /** New members that will not start after a reboot, although other members do. */
  withoutBoot: z.array(address).readonly().optional(),
  /** The servers that a recovery has started, although it could not make them start after a reboot. */
  notEnabled: z
    .array(z.object({ host: address, reason: z.string() }))
    .readonly()
    .optional(),
  authorityKey,
  /** The data and the epoch that a recovery gives to all servers. */
  recoveryChoice: recoveryChoiceSchema.optional(),
  /** The sessions that the data of a recovery end. */
  endedSessions: endedSessionsSchema.optional(),
  /** What a recovery does with the logs of the stopped Mesos masters. */
  mesosLogs: z.array(mesosLogFateSchema).readonly().optional(),
  /** The sessions of applications at the last count. */
  clientSessions: clientSessionsSchema.optional(),
  /** The servers at the end of the run, as clients must name them. */
  connectionString: z.string().optional(),
  /** What a recovery has compared after the start of the servers. */
  dataComparison: dataComparisonSchema.optional(),
  /** What a restore has written. */
  restored: restoredZnodesSchema.optional(),
  /** The command that brings back the values which a restore overwrites. */
  restoreWayBack: z.string().optional(),
  /** How to start the operator of a StatefulSet again, which is paused for the run. */
  operatorStart: z.object({ words: z.string(), command: z.string().optional() }).optional(),
});

export type TaskOutputs = z.infer<typeof taskOutputsSchema>;
