// The data of DC/OS that journals, `live.json` and reports contain.
//
// The engine stores and folds these shapes, because every later release must open what an earlier one wrote.
// It decides nothing from them: that is done in src/platforms/dcos. So this file has only schemas.

import * as z from 'zod';

const address = z.string().min(1);
const addresses = z.array(address).readonly();
const count = z.int().min(0);

/** How far a round over the agents is. The journal keeps the last progress of each round. */
export const agentsProgressSchema = z.object({
  kind: z.literal('agents'),
  total: count,
  done: count,
  /** The agents that are being updated. */
  atWork: addresses,
  /** The agents that could not be updated, each with what was observed. */
  faults: z.array(z.object({ agent: address, seen: z.string() })).readonly(),
  /** The estimated time to the end of the round, or null until the first update has ended. */
  leftMs: z.number().min(0).nullable(),
  /** The latest line of an agent's script, or the reason why the round pauses. */
  note: z.string().optional(),
});

export type AgentsProgress = z.infer<typeof agentsProgressSchema>;

export const agentResultSchema = z.object({
  agent: address,
  result: z.enum(['done', 'failed', 'unknown']),
  /** What was observed, and what helps. Both are empty for an agent that is done and has lost no task. */
  seen: z.string(),
  remedy: z.string(),
  /** Whether the script started on the agent. If it did not, nothing was changed there. */
  isReached: z.boolean(),
  /** How many Mesos tasks the agent ran before the update, and how many of them it lost. */
  tasks: count,
  lostTasks: count,
});

export type AgentResult = Readonly<z.infer<typeof agentResultSchema>>;

/** Agents that lack the new configuration, or that Mesos does not list as active, each with the reason. */
export const agentsLeftSchema = z.array(z.object({ agent: address, seen: z.string() })).readonly();

export type AgentsLeft = z.infer<typeof agentsLeftSchema>;

/** The event `agents-listed`: the inventory that the task `id` read before it changed an agent. */
export const agentsListedSchema = z.object({
  id: z.string(),
  total: count,
  down: agentsLeftSchema,
  /** The agents of this inventory that no earlier record names. */
  added: z.array(z.string()).readonly().optional(),
  /** Only `succession agents` writes these two: the configuration for the agents, and its own version. */
  package: z.string().optional(),
  version: z.string().optional(),
});

/** The event `agent-ended`: the task `id` has ended the update of one agent. */
export const agentEndedSchema = z.object({ id: z.string(), ...agentResultSchema.shape });

export type AgentEvent =
  | ({ readonly kind: 'agents-listed' } & z.infer<typeof agentsListedSchema>)
  | ({ readonly kind: 'agent-ended' } & z.infer<typeof agentEndedSchema>);

/** What the journal says about the agents of one task. All other tasks have no results here. */
export interface AgentRecords {
  /** The progress when the round last ended, or null if it has not ended yet. */
  readonly agents: AgentsProgress | null;
  /** One result for each `agent-ended`, also from processes before the last `resume`. */
  readonly agentResults: readonly AgentResult[];
  /** The agents that the run first saw in an inventory of this task. */
  readonly addedAgents?: readonly string[];
  /** Whether the task has failed after the last of `agentResults`. */
  readonly hasFailed?: boolean;
}

const activeSchema = z.object({
  /** The address of each agent, or its name if Mesos has no address. */
  agents: addresses,
  frameworks: z.array(z.object({ id: z.string(), name: z.string() })).readonly(),
});

/** What is active at the leading Mesos master. `tasks`: how many run; null: not read. */
const mesosActivitySchema = activeSchema.extend({ tasks: count.nullable() });

export type MesosActivity = Readonly<z.infer<typeof mesosActivitySchema>>;

/** The fields of `TaskOutputs` that only tasks of DC/OS write. */
export const dcosOutputsSchema = z.object({
  /** The configuration that the last `configure` task generated. */
  configuration: z
    .object({
      /** The masters in its `master_list`, sorted. */
      masters: addresses,
      /** `dcos-config--setup_<40 hex digits>` */
      package: z.string(),
      /** The URL of `dcos_node_upgrade.sh`. It is empty when no node needs that script. */
      upgradeUrl: z.string(),
      /** The URL of `dcos_install.sh`. */
      installUrl: z.string(),
      /** The configuration before this one. `package` and `upgradeUrl` are empty when they are not known. */
      previous: z.object({ masters: addresses, package: z.string(), upgradeUrl: z.string() }),
    })
    .optional(),
  /** All agents that the preflight selected. Later rounds need them: Mesos forgets an agent that is down. */
  knownAgents: addresses.optional(),
  /** The agents that the operator must finish later. The end of the run lists them. */
  agentsLeft: agentsLeftSchema.optional(),
  /** Before the first change, without agents that were dead. Absent: no leader was read. */
  mesosBefore: mesosActivitySchema.optional(),
  /** At the end of the run. `missing` were active, and have neither returned nor left in order. */
  mesosAfter: mesosActivitySchema.extend({ missing: activeSchema }).optional(),
  /** The digest of the public key of the operator's certificate authority, or null if DC/OS uses its own. */
  authorityKey: z.string().nullable().optional(),
});
