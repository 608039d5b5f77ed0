// What tasks leave in the journal and show while they run, as typed data. Views make text of it.

import * as z from 'zod';
import { formerClientsSchema } from './connected-clients.js';

const address = z.string().min(1);
const count = z.int().min(0);
const ms = z.number().min(0);

/** When a task runs. `stage` is the number of its stage; null before and after all stages. */
export const taskPlaceSchema = z.object({
  when: z.enum(['before-run', 'before-stage', 'after-stage', 'after-run']),
  stage: z.int().min(1).nullable(),
});

export type TaskPlace = z.infer<typeof taskPlaceSchema>;

/** Several tasks that are one piece of work for the operator: this is `number` of `count`, from 1. */
export const taskPartSchema = z.object({ number: z.int().min(1), count: z.int().min(1) });

export type TaskPart = z.infer<typeof taskPartSchema>;

/** How far a round over the agents is. The journal keeps the last one of each round. */
export const agentsProgressSchema = z.object({
  kind: z.literal('agents'),
  total: count,
  done: count,
  /** Addresses of the agents that are being changed. */
  atWork: z.array(address).readonly(),
  /** Agents that could not be changed, with what was observed. */
  faults: z.array(z.object({ agent: address, seen: z.string() })).readonly(),
  /** Estimated time to the end, in ms; null: not known yet. */
  leftMs: ms.nullable(),
  /** The latest line of an agent's script, or why the round pauses. */
  note: z.string().optional(),
});

export type AgentsProgress = z.infer<typeof agentsProgressSchema>;

/** How the update of one agent ended. */
export const agentResultSchema = z.object({
  agent: address,
  result: z.enum(['done', 'failed', 'unknown']),
  /** What was observed, and what helps. Empty for an agent that is done and has lost no task. */
  seen: z.string(),
  remedy: z.string(),
  /** False: the script did not start, so nothing was changed. */
  isReached: z.boolean(),
  /** Tasks before the update, and how many of them it lost. */
  tasks: count,
  lostTasks: count,
});

export type AgentResult = Readonly<z.infer<typeof agentResultSchema>>;

/** Agents that don't have the configuration, or that Mesos does not list as active. */
export const agentsLeftSchema = z.array(z.object({ agent: address, seen: z.string() })).readonly();

export type AgentsLeft = z.infer<typeof agentsLeftSchema>;

/** How far a task is. */
export const taskProgressSchema = z.discriminatedUnion('kind', [
  agentsProgressSchema,
  /** The ensemble is watched and nothing is changed until `until`, in ms since the epoch. */
  z.object({ kind: z.literal('soak'), until: ms }),
  /** Conditions that are not met yet, and how long the task still waits for them; null: no limit. */
  z.object({
    kind: z.literal('waiting'),
    for: z.array(z.string()).readonly(),
    leftMs: ms.nullable(),
  }),
  /** `done` of `total` items, such as `hosts searched`. */
  z.object({ kind: z.literal('count'), what: z.string(), done: count, total: count }),
  /** One line for people: the output of a command, or what the task does now. */
  z.object({ kind: z.literal('note'), text: z.string() }),
]);

export type TaskProgress = z.infer<typeof taskProgressSchema>;

/** The data of a member from before the run. `logFolder`: with the logs, if they have a folder of their own. */
export const backupSchema = z.object({
  host: address,
  folder: z.string(),
  logFolder: z.string().optional(),
  bytes: count,
});

export type Backup = Readonly<z.infer<typeof backupSchema>>;

/** What tasks found out that later actions need. No secrets: it is in the journal. */
export const taskOutputsSchema = z.object({
  /** The DC/OS configuration that the last `configure` task generated. */
  configuration: z
    .object({
      /** Masters in its `master_list`, sorted. */
      masters: z.array(address).readonly(),
      /** `dcos-config--setup_<40 hex digits>` */
      package: z.string(),
      /** URL of `dcos_node_upgrade.sh`; empty when no node needs it. */
      upgradeUrl: z.string(),
      /** URL of `dcos_install.sh`. */
      installUrl: z.string(),
      /** The configuration before it; `package` and `upgradeUrl` are empty when not known. */
      previous: z.object({
        masters: z.array(address).readonly(),
        package: z.string(),
        upgradeUrl: z.string(),
      }),
    })
    .optional(),
  /** All agents that the preflight has selected, for later rounds: Mesos forgets an agent that is down. */
  knownAgents: z.array(address).readonly().optional(),
  /** The end of the run lists them. */
  agentsLeft: agentsLeftSchema.optional(),
  /** Clients of outgoing members. */
  formerClients: z.array(formerClientsSchema).readonly().optional(),
  /** Copies of ZooKeeper's data from before the run. */
  backups: z.array(backupSchema).readonly().optional(),
  /** The new server list as the files of the members have it. `value`: `zk1:2888:3888`. */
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
  /** New members that do not start after a reboot, although others do. */
  withoutBoot: z.array(address).readonly().optional(),
  /** Digest of the public key of the operator's certificate authority; null: DC/OS uses its own. */
  authorityKey: z.string().nullable().optional(),
});

export type TaskOutputs = z.infer<typeof taskOutputsSchema>;
