// Looks at the clients before the run and after each stage, to see whether they have come back.
//
// The kernel of each host has the number of connections, whatever commands the server allows. A client that has ended by itself
// looks like one that is cut off, so only the loss of a majority stops the run. A client with a new session counts as back. So
// the report has what followed-sessions.ts finds out.

import type { ClientSessions } from '../../../engine/contract/client-sessions.js';
import { offer } from '../../../engine/contract/next-command.js';
import type { RunTasks, Task, TaskContext, TaskReading } from '../../../engine/contract/task.js';
import { type Address, addressesIn, noObservers } from '../../../model/ensemble.js';
import { countWords, formatList } from '../../../model/wording.js';
import { connectionString, expectedGapMs, replacesPods } from '../../../planner/client-impact.js';
import { observersAtEnd } from '../../../planner/observer-changes.js';
import type { Plan, Stage } from '../../../planner/plan.js';
import { notRebuiltYet } from '../../../planner/stage-state.js';
import { hasPods } from '../../../planner/work/stage-work.js';
import { type ClusterClient, serverView } from '../../host/cluster-spec.js';
import { readConnections } from './read-clients.js';
import { shorterThan, type SessionHosts } from './short-sessions.js';
import { applicationSessions, endedSessions, followed } from './followed-sessions.js';

/** Client libraries wait up to some seconds between two attempts, and a gate has given them some seconds already. */
const returnLimitMs = 15_000;
const pollMs = 1000;

type Count =
  | { readonly kind: 'known'; readonly connections: number }
  | { readonly kind: 'unknown'; readonly reason: string };

/**
 * The count before the run, and the comparison after each stage. Read-only.
 * `lateMs`: how much longer healthy clients can need on this platform. Only a run that would stop waits for that.
 */
export function sessionTasks(cluster: Omit<SessionHosts, 'signal'>, plan: Plan, lateMs = 0): RunTasks {
  const { from, down, gone, stages, observers = noObservers } = plan;
  const countOn = (servers: readonly Address[], signal: AbortSignal): Promise<Count> =>
    countConnections({ ...cluster, signal }, servers);
  const first = readingTask('sessions', 'count the sessions of the clients', async ({ signal, sleep }) => {
    const servers = addressesIn(from, observers.from).filter((address) => !down.includes(address));
    const count = await countOn(servers, signal);
    if (count.kind === 'unknown') return notCounted(count.reason);
    if (count.connections === 0) return counted({ connections: 0, missing: 0 }, 'no client is connected');
    const hosts = { ...cluster, signal };
    const earlier = new Set((await applicationSessions(hosts, servers))?.map(({ id }) => id));
    // A monitor that asks `ruok` has a connection for a moment only.
    await sleep(pollMs / 2, signal);
    const again = await countOn(servers, signal);
    const connections = Math.min(count.connections, again.kind === 'known' ? again.connections : Infinity);
    const lasting = (await applicationSessions(hosts, servers))?.filter(
      ({ id }) => earlier.size === 0 || earlier.has(id),
    );
    const sessions = {
      connections,
      missing: 0,
      ...(lasting && { short: shorterThan(expectedGapMs(plan), lasting) }),
      ...followed(lasting),
    };
    return counted(sessions, `clients have ${countWords(connections, 'connection')}`);
  });
  const after = (stage: Stage): Task =>
    readingTask(idAfter(stage), 'check that the sessions of the clients are back', async (context) => {
      const before = lastingCount(
        context.journal.tasks().flatMap(({ done }) => done?.outputs.clientSessions?.connections ?? []),
      );
      if (before === undefined) return notCounted('they were not counted before the stage');
      if (before === 0)
        return { kind: 'done', evidence: ['no client was connected before the stage'], isRoutine: true };
      const done = stages.filter(({ number }) => number <= stage.number);
      const servers = addressesIn(stage.ensemble, observersAtEnd(observers, done)).filter(
        (address) => !notRebuiltYet(gone, done).includes(address),
      );
      const furtherMs = canStop(stage, context) ? lateMs : 0;
      const count = await awaitConnections(
        before,
        (connections) => returnLimitMs + (wouldStop(stage, before, connections) ? furtherMs : 0),
        () => countOn(servers, context.signal),
        context,
      );
      if (count.kind === 'unknown') return notCounted(count.reason);
      const ended = await endedSessions({ ...cluster, signal: context.signal }, servers, context);
      return judge(plan, stage, before, { connections: count.connections, ...(ended && { ended }) }, context);
    });
  return {
    beforeRun: () => [first],
    beforeStage: () => [],
    afterStage: (stage) => [after(stage)],
    afterRun: () => [],
  };
}

/**
 * How many connections must return, from the earlier counts of the run. One count can include connections that last only
 * a moment, such as those of a monitor. So the lower one of the last two is taken.
 */
export function lastingCount(counts: readonly number[]): number | undefined {
  return counts.length === 0 ? undefined : Math.min(...counts.slice(-2));
}

async function countConnections(hosts: ClusterClient, servers: readonly Address[]): Promise<Count> {
  const listed = servers.filter((address) => serverView(hosts.cluster, address) !== undefined);
  const readings = await Promise.all(listed.map((address) => readConnections(hosts, address)));
  let connections = 0;
  for (const reading of readings) {
    if (reading.kind === 'unknown')
      return { kind: 'unknown', reason: `${reading.address}: ${reading.reason}` };
    connections += reading.clients.length;
  }
  return { kind: 'known', connections };
}

/** Whether each of these servers has shown that no client is connected to it. */
export async function haveNoClients(hosts: ClusterClient, servers: readonly Address[]): Promise<boolean> {
  const count = await countConnections(hosts, servers);
  return count.kind === 'known' && count.connections === 0;
}

/** The first count that reaches `before`, or the last one within the limit. */
async function awaitConnections(
  before: number,
  limitMsFor: (connections: number) => number,
  count: () => Promise<Count>,
  { elapsedMs, sleep, signal, progress }: TaskContext,
): Promise<Count> {
  const beganMs = elapsedMs();
  for (;;) {
    const now = await count();
    if (now.kind === 'unknown') return now;
    const leftMs = beganMs + limitMsFor(now.connections) - elapsedMs();
    if (now.connections >= before || leftMs <= 0 || signal.aborted) return now;
    progress({
      kind: 'waiting',
      for: [`${now.connections} of ${before} client connections are back`],
      leftMs,
    });
    await sleep(pollMs, signal);
  }
}

function idAfter(stage: Stage): string {
  return `${stage.number}.sessions`;
}

/** The early check during the last gate is not in the journal yet. It shows no progress, and is repeated if it fails. */
function canStop(stage: Stage, { journal, ignored = [] }: TaskContext): boolean {
  const isIgnored = ignored.includes('clients') || ignored.includes('checks');
  return !isIgnored && journal.tasks().some(({ id }) => id === idAfter(stage));
}

function wouldStop(stage: Stage, before: number, connections: number): boolean {
  // The stage of a rollback has no planned steps. It is the remedy for missing clients, so they do not stop it.
  const isRollback = stage.steps.length === 0 && stage.kind !== 'observers';
  return connections * 2 < before && !isRollback;
}

function judge(
  plan: Plan,
  stage: Stage,
  before: number,
  found: Pick<ClientSessions, 'connections' | 'ended'>,
  { run }: TaskContext,
): TaskReading {
  const { connections } = found;
  const missing = Math.max(0, before - connections);
  if (missing === 0)
    return counted(
      { ...found, stage: stage.number, missing },
      `clients have ${countWords(connections, 'connection')}`,
    );
  const message = `${missing} of ${countWords(before, 'client connection')} did not come back after stage ${stage.number}`;
  if (!wouldStop(stage, before, connections))
    return counted({ ...found, stage: stage.number, missing }, message);
  const members = addressesIn(stage.ensemble);
  return {
    kind: 'refused',
    failure: {
      code: 'checks',
      ignoredAs: 'clients',
      responsible: 'operator',
      message,
      seen: [
        `the servers had ${countWords(before, 'connection')} of clients before the stage, and have ${connections} now`,
      ],
      expected: 'most clients connect again',
      next: [
        hasPods(plan)
          ? `check that the clients know a Service, or the name of one of these pods: ${formatList(members)}`
          : `check that the connection strings of the clients name a present member: ${connectionString(plan, members)}`,
        ...(replacesPods(plan)
          ? ['restart the clients that resolve a name only once: a new pod has a new address']
          : []),
      ],
      commands: [
        offer(
          { kind: 'resume', run, consent: '--ignore clients' },
          'continue if these clients have ended on purpose',
        ),
      ],
    },
  };
}

function counted(clientSessions: ClientSessions, evidence: string): TaskReading {
  return {
    kind: 'done',
    evidence: [evidence],
    outputs: { clientSessions },
    isRoutine: clientSessions.missing === 0,
  };
}

function notCounted(reason: string): TaskReading {
  return { kind: 'done', evidence: [`the sessions of the clients are not known: ${reason}`] };
}

function readingTask(id: string, sentence: string, check: Task['check']): Task {
  return {
    id,
    kind: 'checks',
    narrowName: 'clients',
    isAboutClients: true,
    sentence,
    estimateMs: 500,
    check,
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}
