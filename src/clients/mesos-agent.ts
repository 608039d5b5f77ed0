import * as z from 'zod';
import { requestService, type HttpAnswer, type ServiceOptions } from './http.js';

const agentPort = 5051;
const agentMetricsSchema = z
  .object({ 'slave/registered': z.number(), 'slave/uptime_secs': z.number().optional() })
  .transform(({ 'slave/registered': registered, 'slave/uptime_secs': uptimeSeconds }) => ({
    knowsLeader: registered === 1,
    uptimeMs: uptimeSeconds === undefined ? null : uptimeSeconds * 1000,
  }));

/** Reads since when an agent runs, and whether it knows who leads. In spite of its name, `slave/registered` says no more. */
export function queryMesosAgent(
  address: string,
  options: ServiceOptions,
): Promise<HttpAnswer<z.infer<typeof agentMetricsSchema>>> {
  return requestService(address, agentPort, 'metrics/snapshot', agentMetricsSchema, options);
}

/** A task of a framework that does not checkpoint. A restart of its agent ends it. */
export interface EndingTask {
  /** The name of the framework. */
  readonly framework: string;
  readonly frameworkId: string;
  readonly id: string;
}

/** Times are by the agent's clock, in seconds since 1970. */
export interface AgentTask {
  readonly id: string;
  /** The same for all tasks of one app. */
  readonly app: string;
  readonly state: string;
  /** The times of its first and its last status. */
  readonly firstAt: number | null;
  readonly lastAt: number | null;
}

/**
 * The state of an agent and its tasks. `forbidden`: the agent requires a token (strict security). `silent`: no
 * answer came, so the agent can be running.
 */
export type AgentReading =
  | {
      readonly kind: 'known';
      /** The id at the master. An agent with a new id has lost its old tasks. */
      readonly id: string;
      /** Null: the metrics were not read. */
      readonly knowsLeader: boolean | null;
      readonly uptimeMs: number | null;
      /** The start of its process by its own clock, in seconds since 1970. */
      readonly startedAt: number | null;
      /** Ids of the running tasks of frameworks that checkpoint. */
      readonly tasks: readonly string[];
      /** The tasks of all other frameworks, also those that are about to start. */
      readonly ending: readonly EndingTask[];
      /** All tasks, also those that have ended, as far as the agent remembers. */
      readonly history: readonly AgentTask[];
    }
  | { readonly kind: 'forbidden' | 'silent' | 'unknown'; readonly reason: string };

const taskSchema = z.object({
  id: z.string(),
  name: z.string().optional(),
  state: z.string(),
  statuses: z.array(z.object({ timestamp: z.number().optional() })).default([]),
});
/** Each executor has both lists, also a command executor (`src/slave/http.cpp`, Mesos 1.2 to 1.10). */
const executorSchema = z.object({
  tasks: z.array(taskSchema),
  completed_tasks: z.array(taskSchema),
  queued_tasks: z.array(z.object({ id: z.string() })).default([]),
});
const frameworkSchema = z.object({
  id: z.string().optional(),
  name: z.string().default(''),
  /** Mesos always writes it. */
  checkpoint: z.boolean().optional(),
  executors: z.array(executorSchema).default([]),
  completed_executors: z.array(executorSchema).default([]),
});
const stateSchema = z.object({
  id: z.string().min(1),
  start_time: z.number().optional(),
  frameworks: z.array(frameworkSchema),
  completed_frameworks: z.array(frameworkSchema).default([]),
});

function runningTasks({ tasks }: z.infer<typeof executorSchema>): readonly string[] {
  return tasks.filter((task) => task.state === 'TASK_RUNNING').map((task) => task.id);
}

const liveStates = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING', 'TASK_KILLING']);

function endingOf({ id, name, executors }: z.infer<typeof frameworkSchema>): readonly EndingTask[] {
  const frameworkId = id ?? name;
  return executors
    .flatMap(({ tasks, queued_tasks: queued }) => [
      ...tasks.filter(({ state }) => liveStates.has(state)),
      ...queued,
    ])
    .map((task) => ({ framework: name || frameworkId, frameworkId, id: task.id }));
}

/** Marathon names each task after its app. If a framework gives the id as the name, as in `web.17`, the app is `web`. */
function historyOf(framework: z.infer<typeof frameworkSchema>): readonly AgentTask[] {
  return [...framework.executors, ...framework.completed_executors]
    .flatMap((executor) => [...executor.tasks, ...executor.completed_tasks])
    .map(({ id, name = id, state, statuses }) => ({
      id,
      app: `${framework.id ?? framework.name}/${name === id ? id.replace(/\.[^.]*$|[-_:]\d+$/, '') : name}`,
      state,
      firstAt: statuses.at(0)?.timestamp ?? null,
      lastAt: statuses.at(-1)?.timestamp ?? null,
    }));
}

/** Reads the state of an agent. `tasks` leaves its metrics out. Never rejects. */
export async function observeAgent(
  address: string,
  options: ServiceOptions,
  parts: 'all' | 'tasks' = 'all',
): Promise<AgentReading> {
  const [state, metrics] = await Promise.all([
    requestService(address, agentPort, 'state', stateSchema, options),
    parts === 'all' ? queryMesosAgent(address, options) : null,
  ]);
  if (state.kind !== 'answered') return failedReading(state);
  if (metrics !== null && metrics.kind !== 'answered') return failedReading(metrics);
  const { id, frameworks, completed_frameworks: completed, start_time: startedAt = null } = state.value;
  const tasks = frameworks
    .filter(({ checkpoint }) => checkpoint !== false)
    .flatMap(({ executors }) => executors.flatMap(runningTasks));
  const ending = frameworks.filter(({ checkpoint }) => checkpoint === false).flatMap(endingOf);
  const history = [...frameworks, ...completed].flatMap(historyOf);
  const process = { knowsLeader: null, uptimeMs: null, ...metrics?.value, startedAt };
  return { kind: 'known', id, ...process, tasks, ending, history };
}

function failedReading({ kind, reason }: Exclude<HttpAnswer<unknown>, { kind: 'answered' }>): AgentReading {
  return { kind: kind === 'forbidden' || kind === 'silent' ? kind : 'unknown', reason };
}
