// Stand-in for the Mesos master: election, two replicated logs, and agents. The rules of the logs are those of `src/log` in Mesos.
//
// Differs from DC/OS (Mesos 1.2.3, 1.5, 1.8 and 1.10, dcos-mesos-modules of the same versions):
// - Marathon is the only framework. There are no offers, and only the metrics and documents that are read. So a
//   failover costs less: the original offers nothing until 80 % of its agents are back, and Marathon's leader ends.
// - The metrics have no limit of two requests a second.
// - The logs have another format on the disk and between masters. They are never truncated.
// - A leader also ends when it can't write to the overlay's log. In the original, only the overlay waits.
// - It sends no pings, so it does not notice a firewall that closes port 5051 of an agent which is connected already.
// - ZooKeeper is read at intervals, not with watches. So a new leader always knows which replicas have left. The original can
//   learn of its election first, and hang.
// - It repeats a write that too few replicas have answered, and the first read of a new cluster. The original repeats a read
//   only if a quorum of replicas says that it does not vote yet.
//
// test/hosts/dcos-lab/mesos.test.ts holds it to real Mesos.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { quorumOf } from '../../../src/model/ensemble.js';
import { giveUp, masterList, ownAddress, readText, say, thisHost } from './host/host.js';
import { zooKeeperSession } from './host/zookeeper-session.js';
import { type Agents, agentsFrom, dropUnheard, hear, removalGapMs, returned } from './mesos/agents.js';
import { agentCounts, disconnect } from './mesos/agents.js';
import type { Broadcast } from './mesos/coordinator.js';
import { agentLinks } from './mesos/links.js';
import { openReplica } from './mesos/log-file.js';
import { askReplica, type LogName, logPath, requestFrom } from './mesos/log-wire.js';
import { masterMetrics } from './mesos/master-metrics.js';
import { contend, joinReplicas, type Leader, type NodeCache } from './mesos/masters.js';
import { readLeader, readReplicas, replicaGroups } from './mesos/masters.js';
import { type ReplicatedLog, replicatedLog } from './mesos/replicated-log.js';
import {
  masterDocument,
  type MasterState,
  slavesDocument,
  stateDocument,
  summaryDocument,
} from './mesos/documents.js';
import { guarded } from './web/cluster-token.js';
import { numberOf, parseRecord, textOf } from './web/json.js';
import { masterPki } from './web/master-pki.js';
import { type Answer, type Call, json, plain, serve } from './web/serve.js';

const host = thisHost('the Mesos master of DC/OS, with the real rules of its replicated logs');
const address = ownAddress(host);
const port = 5050;
const masterCount = Number(readText(host.path('/opt/mesosphere/etc/master_count'))?.trim() ?? 1);
const quorum = Number(process.env['MESOS_QUORUM'] ?? quorumOf(masterCount));
const workDir = host.path(process.env['MESOS_WORK_DIR'] ?? '/var/lib/dcos/mesos/master');
/** MESOS_REGISTRY_FETCH_TIMEOUT. */
const fetchLimitMs = host.timing('mesosFetchMs', 60_000);
/** MESOS_REGISTRY_STORE_TIMEOUT. */
const registryLimitMs = host.timing('mesosRegistryMs', 60_000);
/** The interval between reads of ZooKeeper (the original uses watches), and between tries to recover a log. */
const lookMs = host.timing('mesosLookMs', 1000);
const retryMs = host.timing('logRetryMs', 1000);
/** MESOS_MAX_SLAVE_PING_TIMEOUTS=20, with 15 s each. */
const agentLimitMs = host.timing('mesosAgentMs', 300_000);
/** MESOS_AGENT_REREGISTER_TIMEOUT. */
const returnLimitMs = host.timing('mesosReregisterMs', 600_000);
const removalMs = removalGapMs(process.env['MESOS_SLAVE_REMOVAL_RATE_LIMIT']);
/** A test can ask for an entry at this interval, to detect a lost one. Otherwise only changes are written, as in the original. */
const entryMs = host.timing('mesosEntryMs', Infinity);

/** Strict security requires TLS and a token. */
const scheme = host.security === 'strict' ? 'https' : 'http';

const startedMs = performance.now();
const id = randomUUID();
// MESOS_ZK names all masters.
const session = zooKeeperSession(
  () => [host.local, ...masterList(host).filter((other) => other !== address)],
  10_000,
);
const cache: NodeCache = new Map();
const ownReplica = `${address}:${port}`;
/** The own replica, and those that ZooKeeper names: also empty ones, and stopped ones until their sessions end. */
const present: Record<LogName, readonly string[]> = { registrar: [ownReplica], overlay: [ownReplica] };
const logs: Readonly<Record<LogName, ReplicatedLog>> = {
  registrar: openLog('registrar', join(workDir, 'replicated_log')),
  // MESOS_WORK_DIR does not move it: `replicated_log_dir` in etc/overlay/config/master.json.
  overlay: openLog('overlay', host.path('/var/lib/dcos/mesos/master/overlay_replicated_log')),
};
const writing: Record<LogName, Promise<unknown>> = {
  registrar: Promise.resolve(),
  overlay: Promise.resolve(),
};
/** The nodes of this master by group, with their session. */
let joined: { readonly incarnation: number; readonly contender: string } | null = null;
let leader: Leader | null = null;
let elected = false;
let hasRegistry = false;
/** Defined while this master leads, and has read and written the registry. */
let agents: Agents | null = null;
let lastEntry = 0;
let electedAt = 0;
let newAgents = 0;
/** Marathon is active until then. Null before it registers. */
let marathonUntilMs: number | null = null;
const link = agentLinks(scheme, id, (agentId) => {
  if (agents !== null) disconnect(agents, agentId);
});

const strict = scheme === 'https' ? await masterPki(host, address, session, ['mesos-master']) : null;
if (strict === null || strict.cluster === null) await serve(address, port, answer);
else {
  const { certificate, key } = strict.server;
  await serve(address, port, guarded(strict.cluster.secret, answer), { key, cert: certificate });
}
say(`master ${id} at ${address}:${port}, quorum ${quorum}, work folder ${workDir}`);
for (const log of ['registrar', 'overlay'] as const) void recoverLog(log);
for (;;) {
  await lookAtZooKeeper();
  if (agents !== null) keepRegistry(agents);
  await sleep(lookMs);
}

function openLog(name: LogName, folder: string): ReplicatedLog {
  const others: Broadcast = (request) =>
    present[name]
      .filter((peer) => peer !== ownReplica)
      .map((peer) => askReplica(peer, name, request, scheme));
  return replicatedLog(openReplica(folder), quorum, others);
}

async function recoverLog(name: LogName): Promise<void> {
  while (!(await logs[name].recover())) await sleep(retryMs);
  say(`${name}: the log has recovered`);
}

function replicaId(name: LogName): string {
  return `log-replica(${name === 'registrar' ? 1 : 2})@${ownReplica}`;
}

/** Joins the groups again after a new session, and reads their members. */
async function lookAtZooKeeper(): Promise<void> {
  try {
    await session.use(async (connection) => {
      if (joined?.incarnation !== session.incarnation()) {
        // The session of the leader has ended with its node. Another master can lead already.
        if (elected) giveUp('Lost leadership... committing suicide!');
        for (const name of ['registrar', 'overlay'] as const)
          await joinReplicas(connection, replicaGroups[name], replicaId(name));
        const contender = await contend(connection, { id, address, port });
        joined = { incarnation: session.incarnation(), contender };
      }
      // The leader is read first, so that the list of replicas is not older than the election.
      const first = await readLeader(connection, cache);
      for (const name of ['registrar', 'overlay'] as const) {
        const named = await readReplicas(connection, replicaGroups[name], cache);
        if (!named.includes(ownReplica)) await joinReplicas(connection, replicaGroups[name], replicaId(name));
        present[name] = [...new Set([ownReplica, ...named])];
      }
      leader = first;
    });
  } catch {
    // The session can continue. If it has ended, the leader is unknown.
    if (joined === null || joined.incarnation === session.incarnation()) return;
    if (elected) giveUp('Lost leadership... committing suicide!');
    leader = null;
    return;
  }
  const leads = leader !== null && leader.node === joined?.contender;
  if (elected && !leads) giveUp('Lost leadership... committing suicide!');
  if (leads && !elected) {
    elected = true;
    electedAt = Date.now() / 1000;
    say('Elected as the leading master!');
    void lead();
  }
}

/**
 * Reads the registry. The leader waits until ZooKeeper names a quorum of replicas, and asks them once
 * (`ImplicitPromiseProcess` in `src/log/consensus.cpp`). If too few of them vote, it hangs until the limit, and ends.
 */
async function lead(): Promise<void> {
  const log = logs.registrar;
  const failure = `Failed to recover registrar: Failed to perform fetch within ${fetchLimitMs / 1000}secs`;
  const limit = setTimeout(() => giveUp(failure), fetchLimitMs);
  while (!log.recovered() || present.registrar.length < quorum) await sleep(50);
  while ((await log.lead()).kind !== 'written') {
    const isNewCluster = log.values().length === 0;
    if (!isNewCluster) return;
    await sleep(retryMs);
  }
  clearTimeout(limit);
  hasRegistry = true;
  await append('registrar', `elect ${id} ${address}`);
  agents = agentsFrom(log.values(), performance.now() + returnLimitMs);
  say(`Successfully recovered registrar: ${agents.recovered.size} agents, ${log.values().length} entries`);
}

/** One entry at a time, each until a quorum has it. */
function append(name: LogName, value: string): Promise<unknown> {
  const log = logs[name];
  const note = (message: string): void => {
    if (name === 'registrar') say(`${new Date().toISOString()} registrar.cpp:1] ${message}`);
  };
  const write = async (): Promise<void> => {
    note('Applied 1 operations in 0ns; attempting to update the registry');
    await within(`Failed to update ${name}: Failed to perform store`, async () => {
      if (!log.recovered()) return false;
      const { kind } = await log.append(value);
      if (kind === 'lost') giveUp(`Failed to update ${name}: the coordinator was demoted`);
      return kind === 'written' || leadAndAppend(log, value);
    });
    note('Successfully updated the registry in 1ms');
  };
  writing[name] = writing[name].then(write);
  return writing[name];
}

async function leadAndAppend(log: ReplicatedLog, value: string): Promise<boolean> {
  if ((await log.lead()).kind !== 'written') return false;
  // Replicas that were silent can have answered since.
  if (log.values().at(-1) === value) return true;
  return (await log.append(value)).kind === 'written';
}

async function within(what: string, attempt: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + registryLimitMs;
  while (!(await attempt())) {
    if (performance.now() > deadline) giveUp(`${what} within ${registryLimitMs / 1000}secs`);
    await sleep(retryMs);
  }
}

function keepRegistry(known: Agents): void {
  for (const lost of dropUnheard(known, performance.now(), agentLimitMs, removalMs)) {
    say(`agent ${lost} is unreachable`);
    void append('registrar', `remove ${lost}`);
  }
  if (performance.now() - lastEntry > entryMs) {
    lastEntry = performance.now();
    void append('registrar', `still ${id} ${new Date().toISOString()}`);
  }
}

async function answer(call: Call): Promise<Answer> {
  const path = call.path.replace(/^\/(?:master|registrar\(1\))(?=\/)/, '').replace(/(?<=.)\/$/, '');
  if (path.startsWith(`${logPath}/`)) return answerReplica(path.slice(logPath.length + 1), call);
  switch (path) {
    case '/metrics/snapshot':
      return json(metrics());
    case '/succession-lab/agent':
      return answerAgent(call);
    case '/succession-lab/marathon':
      return redirect(call.path, false) ?? answerMarathon(call);
    case '/api/v1':
      return redirect(call.path, false) ?? answerApi(call);
    case '/redirect':
      return redirect(call.path, true);
    case '/slaves':
      return (
        redirect(call.path, false) ?? json(slavesDocument(host.version, agents, call.query.get('slave_id')))
      );
    case '/state':
    case '/state.json':
      return redirect(call.path, false) ?? json(stateDocument(state()));
    case '/state-summary':
      return redirect(call.path, false) ?? json(summaryDocument(state()));
    default:
      return plain('', 404);
  }
}

function redirect(path: string, always: true): Answer;
function redirect(path: string, always: false): Answer | undefined;
/** 307 to the leader, 503 without a known leader, undefined on the leader itself. */
function redirect(path: string, always: boolean): Answer | undefined {
  if (leader === null) return plain('No leader elected', 503);
  if (!always && elected) return undefined;
  const place = always ? '' : path;
  return {
    status: 307,
    headers: { Location: `//${leader.address}:${leader.port}${place}` },
    body: '',
  };
}

/** Of the operator's API, only `GET_HEALTH` and `GET_MASTER`. */
function answerApi(call: Call): Answer {
  if (agents === null) return plain('Master has not finished recovery', 503);
  if (call.method !== 'POST') return plain('', 405);
  const type = textOf(parseRecord(call.body), 'type');
  if (type === 'GET_MASTER') return json(masterDocument(state()));
  if (type !== 'GET_HEALTH') return plain('', 400);
  return json({ type: 'GET_HEALTH', get_health: { healthy: true } });
}

function answerReplica(name: string, call: Call): Answer {
  const request = requestFrom(call.body);
  if (name !== 'registrar' && name !== 'overlay') return plain('', 404);
  if (call.method === 'GET') return json({ recovered: logs[name].recovered(), values: logs[name].values() });
  return request === null ? plain('', 400) : json(logs[name].answer(request));
}

/** Registers an agent after the registry has stored it. */
async function answerAgent(call: Call): Promise<Answer> {
  const elsewhere = redirect(call.path, false);
  if (elsewhere !== undefined || agents === null) return elsewhere ?? plain('', 503);
  const word = parseRecord(call.body);
  const known = agents;
  const agentId = textOf(word, 'id') || `${id}-S${newAgents++}`;
  const at = Date.now() / 1000;
  const heard = {
    id: agentId,
    address: textOf(word, 'address'),
    role: textOf(word, 'role'),
    tasks: numberOf(word, 'tasks', 0),
  };
  const registers = word['began'] === true;
  // An agent that the master has disconnected or removed must register again (`Slave::ping`).
  if (!registers && known.registered.get(agentId)?.isActive !== true) return plain('', 409);
  if (!known.registered.has(agentId) && !known.recovered.has(agentId)) {
    await append('registrar', `admit ${agentId} ${heard.address} ${heard.role}`);
    void append('overlay', `subnet ${agentId} ${heard.address}`);
  }
  hear(known, heard, performance.now(), at);
  if (registers && textOf(word, 'id') !== '') returned(known, agentId, at);
  if (registers) void link(agentId, heard.address);
  return json({ id: agentId, master: id });
}

function answerMarathon(call: Call): Answer {
  if (agents === null) return plain('', 503);
  marathonUntilMs = performance.now() + numberOf(parseRecord(call.body), 'validMs', 0);
  return json({});
}

function marathonState(): MasterState['marathon'] {
  if (marathonUntilMs === null) return 'never-registered';
  return performance.now() < marathonUntilMs ? 'active' : 'disconnected';
}

function state(): MasterState {
  const startedAt = (performance.timeOrigin + startedMs) / 1000;
  return { host, address, id, quorum, leader, agents, startedAt, electedAt, marathon: marathonState() };
}

function metrics(): Readonly<Record<string, number>> {
  return masterMetrics(host.version, {
    elected,
    hasRegistry,
    hasStored: agents !== null,
    uptimeSeconds: (performance.now() - startedMs) / 1000,
    ...agentCounts(agents),
    activeFrameworks: marathonState() === 'active' ? 1 : 0,
    removals: agents?.removals ?? { scheduled: 0, canceled: 0, completed: 0 },
    registrar: { recovered: logs.registrar.recovered(), replicas: present.registrar.length },
    overlay: { recovered: logs.overlay.recovered(), replicas: present.overlay.length },
  });
}
