// Runs a scenario on real servers.

import { setTimeout as sleep } from 'node:timers/promises';
import { createNode, makeNode } from '../../../src/clients/zookeeper/client.js';
import { newSession, openConnection } from '../../../src/clients/zookeeper/connection.js';
import type { Distribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { addressOf, quorumOf } from '../../../src/model/ensemble.js';
import { invariant } from '../../../src/model/invariant.js';
import { inspectReplicas } from './final-state.js';
import type { Standing } from '../../model/conformance/judge.js';
import type { RealMoment, RealOutcome } from '../../model/conformance/outcome.js';
import { type RealServers, realServers } from './real-servers.js';
import { Sampler } from './sampler.js';
import {
  describeEvent,
  type Event,
  type Letter,
  lettersOf,
  listOf,
  type Scenario,
} from '../../model/conformance/scenarios/scenario.js';
import { settle, type Stage } from './settle.js';
import { collisionsAmong, supersededAmong, Writers } from './writers.js';

const startLimitMs = 30_000;
/** A service without an acknowledgement for this time is taken to be unavailable. */
const writeSilenceMs = 4000;
const firstWrites = 10;
/** Below the limit of 1 MB for a node. */
const ballastBytes = 900_000;
const ballastNodes = 25;

/** Judges the last of the moments so far. */
type Judge = (seen: readonly RealMoment[]) => Standing;

/** Runs a scenario with each letter at `127.<subnet>.<run>.<n>`, and leaves only the servers' logs, in the folder `logs`. */
export async function runScenario(
  scenario: Scenario,
  distribution: Distribution,
  place: { readonly subnet: number; readonly run: number; readonly logs: string },
  judge: Judge,
): Promise<RealOutcome> {
  const startedAt = performance.now();
  const letters = lettersOf(scenario);
  const at = (letter: Letter): string => `127.${place.subnet}.${place.run}.${letters.indexOf(letter) + 1}`;
  const servers = await realServers(distribution, at);
  const sampler = new Sampler(servers, letters);
  const serves = (letter: Letter): boolean => sampler.serves(letter);
  try {
    await startEnsemble(scenario, servers, sampler);
    const writers = new Writers({ addressOf: at, serves }, letters);
    try {
      const stage: Stage = { letters, servers, sampler, writers };
      await waitUntil(`writes on ${scenario.name}`, () =>
        scenario.from.every(({ address }) => countVia(writers, address) >= firstWrites),
      );
      const moments = await playScenario(scenario, stage, judge);
      await writers.stop();
      const { acknowledged } = writers;
      // One late answer to the sampler must not leave out a member that lacks writes.
      const serving = new Set([...(moments.at(-1)?.serving ?? []), ...sampler.serving]);
      const replicas = await inspectReplicas(at, [...serving], letters, acknowledged);
      const end = {
        acknowledged: acknowledged.length,
        collisions: collisionsAmong(acknowledged),
        superseded: supersededAmong(acknowledged),
        twoLeadersMs: sampler.twoLeadersMs,
        ...replicas,
      };
      return { moments, end, tookMs: Math.round(performance.now() - startedAt) };
    } finally {
      await writers.stop();
    }
  } finally {
    await sampler.stop();
    await servers.copyLogs(place.logs);
    await servers.dispose();
  }
}

/**
 * Starts the first ensemble so that the requested member leads. First only a quorum starts, in which this member has
 * the highest id. If too few ids are lower, its disk gets an epoch that the other disks do not have.
 */
async function startEnsemble(scenario: Scenario, servers: RealServers, sampler: Sampler): Promise<void> {
  const { from } = scenario;
  const leader = addressOf(from, scenario.leader);
  invariant(leader !== undefined, `${scenario.leader} is in the first list`);
  const quorum = quorumOf(from.length);
  const below = from.filter((member) => member.id < scenario.leader);
  for (const { address } of from) await servers.configure(address, from);
  const natural = below.length + 1 >= quorum;
  if (!natural) await servers.favour(leader);
  const others = natural ? below : from.filter((member) => member.address !== leader);
  const first = [leader, ...others.slice(0, quorum - 1).map((member) => member.address)];
  const rest = from.map((member) => member.address).filter((address) => !first.includes(address));
  for (const letter of first) servers.start(letter);
  await waitUntil(`${leader} leads`, () => first.every((letter) => sampler.serves(letter)));
  for (const letter of rest) servers.start(letter);
  await waitUntil('all serve', () => from.every(({ address }) => sampler.serves(address)));
  invariant(sampler.leaders.join() === leader, `${leader} leads at first, not ${sampler.leaders.join()}`);
}

async function playScenario(scenario: Scenario, stage: Stage, judge: Judge): Promise<readonly RealMoment[]> {
  const moments: RealMoment[] = [];
  let group: Event[] = [];
  for (const [index, event] of scenario.events.entries()) {
    if (event.kind !== 'settle') {
      group.push(event);
      await perform(event, scenario, stage);
      continue;
    }
    const touched = group.flatMap((one) => ('server' in one ? [one.server] : []));
    moments.push(
      await settle(stage, {
        after: group.map(describeEvent).join(' + '),
        touched,
        previous: moments.at(-1),
        last: index === scenario.events.length - 1,
        judge: (moment) => judge([...moments, moment]),
      }),
    );
    group = [];
  }
  return moments;
}

async function perform(event: Event, scenario: Scenario, stage: Stage): Promise<void> {
  const { servers, sampler } = stage;
  switch (event.kind) {
    case 'stop':
      await servers.end(event.server, 'SIGTERM');
      break;
    case 'crash':
      await servers.end(event.server, 'SIGKILL');
      break;
    case 'install':
      await servers.wipe(event.server);
      await servers.configure(event.server, listOf(scenario, event.list));
      servers.start(event.server);
      break;
    case 'update':
      await servers.end(event.server, 'SIGTERM');
      await servers.configure(event.server, listOf(scenario, event.list));
      servers.start(event.server);
      break;
    case 'seed':
      await servers.configureSeed(event.server, scenario.from);
      servers.start(event.server);
      break;
    case 'broken-seed':
      await addBallast(servers.addressOf(sampler.leaders[0] ?? ''));
      await servers.configureSeed(event.server, scenario.from);
      servers.start(event.server);
      await servers.receivesCopy(event.server);
      await servers.end(event.server, 'SIGKILL');
      break;
    case 'start':
      servers.start(event.server);
      break;
    case 'restart':
      await servers.end(event.server, 'SIGTERM');
      servers.start(event.server);
      break;
    case 'wipe':
      await servers.wipe(event.server);
      break;
    case 'hang':
      await servers.hang(event.server);
      break;
    case 'wake':
      servers.wake(event.server);
      break;
    case 'write':
      await waitForWrites(stage.writers, event.count);
      break;
    case 'reconfigure':
      throw new Error('reconfigure is not carried out yet');
    case 'settle':
      break;
  }
  sampler.touch();
}

/** Writes data that take a server some time to copy. */
async function addBallast(address: string): Promise<void> {
  const connection = await openConnection({
    address,
    port: 2181,
    session: newSession(),
    sessionTimeoutMs: 6000,
    handshakeMs: 2000,
  });
  try {
    await makeNode(connection, '/ballast');
    for (let number = 0; number < ballastNodes; number += 1)
      await createNode(connection, `/ballast/${number}`, Buffer.alloc(ballastBytes), 'persistent');
  } finally {
    await connection.closeSession(500);
  }
}

/** Resolves after this number of further acknowledged writes, or when no more arrive. */
async function waitForWrites(writers: Writers, count: number): Promise<void> {
  const wanted = writers.acknowledged.length + count;
  let seen = writers.acknowledged.length;
  for (let since = performance.now(); seen < wanted && performance.now() - since < writeSilenceMs;) {
    await sleep(25);
    if (writers.acknowledged.length === seen) continue;
    seen = writers.acknowledged.length;
    since = performance.now();
  }
}

function countVia(writers: Writers, letter: Letter): number {
  return writers.acknowledged.filter((write) => write.via === letter).length;
}

async function waitUntil(what: string, holds: () => boolean): Promise<void> {
  const until = performance.now() + startLimitMs;
  while (!holds()) {
    if (performance.now() > until) throw new Error(`not within ${startLimitMs} ms: ${what}`);
    await sleep(25);
  }
}
