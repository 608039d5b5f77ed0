// Replays the events of a counterexample on real servers and compares the result.

import { conditionOf } from '../../model/member-condition.js';
import { formatList } from '../../model/wording.js';
import { type Address, quorumOf } from '../../model/ensemble.js';
import type { Script } from '../../proof/zookeeper/script.js';
import { leadersOf, servingOf, type Services } from '../../engine/observe/cluster-snapshot.js';
import type { ReplayReport } from '../../output/plan/replay-document.js';
import type { ServerAction, ReplayEvent } from './replay-events.js';
import { findLostWrites, finish, stuck, checkDuplicateIds, type ReplayState } from './check-outcome.js';
import { roles, rolesLine, areServing, type StageLab } from './stage-lab.js';

const serveLimitMs = 40_000;
const leadLimitMs = 30_000;
/** `syncLimit` of the lab. */
const syncLimit = 5;

/** Replays all events. `say` receives a line after each action. */
export async function play(
  lab: StageLab,
  script: Script,
  events: readonly ReplayEvent[],
  say: (line: string) => void,
): Promise<Pick<ReplayReport, 'events' | 'acknowledged' | 'lost' | 'reproduced' | 'outcome'>> {
  const state: ReplayState = {
    acknowledged: [],
    lost: 0,
    reproduced: false,
    outcome: 'not as predicted: the replay did not finish',
    done: new Set(),
  };
  const played: ReplayReport['events'][number][] = [];
  for (const { predicted, changes } of events) {
    const happened: string[] = [];
    for (const serverAction of changes) {
      lab.checkStopped();
      const line = await playAction(lab, script, state, serverAction);
      if (line === null) continue;
      happened.push(line);
      say(line);
    }
    if (predicted !== '' || happened.length > 0) played.push({ predicted, happened });
  }
  const { acknowledged, lost, reproduced, outcome } = state;
  return { events: played, acknowledged: acknowledged.length, lost, reproduced, outcome };
}

async function playAction(
  lab: StageLab,
  script: Script,
  state: ReplayState,
  serverAction: ServerAction,
): Promise<string | null> {
  switch (serverAction.kind) {
    case 'lead':
      return `${(await leadFirst(lab, serverAction.host)) ? '' : `${serverAction.host} does not lead: `}${await roles(lab)}`;
    case 'down':
      note(script, state, serverAction.step, serverAction.host, serverAction.step === 'stop');
      await lab.take('stop', serverAction.host);
      return `${serverAction.host} stopped`;
    case 'up':
    case 'fence':
      note(script, state, serverAction.step, serverAction.host, true);
      await lab.take(serverAction.step, serverAction.host);
      return `${serverAction.step} of ${serverAction.host} done`;
    case 'crash':
      await lab.crash(serverAction.host);
      return `${serverAction.host} killed`;
    case 'restart':
      await lab.restart(serverAction.host);
      return `${serverAction.host} started`;
    case 'silence': {
      const awake = serverAction.hosts.filter((host) => !lab.halted.has(host));
      await lab.halt(awake);
      return awake.length === 0 ? null : `${formatList(awake)} halted`;
    }
    case 'wake': {
      const asleep = serverAction.hosts.filter((host) => lab.halted.has(host));
      await lab.wake(asleep);
      return asleep.length === 0 ? null : `${formatList(asleep)} awake`;
    }
    case 'cut':
      return cutOff(lab, serverAction.hosts);
    case 'stall':
      return stall(lab, serverAction.host);
    case 'serve':
    case 'gate': {
      const all = await lab.until((services) => areServing(services, serverAction.hosts), serveLimitMs);
      if (all && serverAction.kind === 'gate') return null;
      return `${all ? '' : `not all of ${formatList(serverAction.hosts)} serve: `}${await roles(lab)}`;
    }
    case 'write':
      return writeFor(lab, state, serverAction.holders, serverAction.others);
    case 'duplicate-ids':
      return checkDuplicateIds(lab, state);
    case 'stuck':
      return stuck(lab, state, serverAction.hosts);
    case 'finish':
      return finish(lab, script, state);
    case 'verify-writes':
      return findLostWrites(lab, state);
  }
}

/** Marks the first open step of this kind on this host as done. */
function note(script: Script, state: ReplayState, kind: string, host: Address, isDone: boolean): void {
  const step = script.steps.findIndex(
    (planned, index) => planned.kind === kind && planned.host === host && !state.done.has(index),
  );
  if (isDone && step >= 0) state.done.add(step);
}

/** Halts these until the leader has dropped them. They then receive no later write. */
async function cutOff(lab: StageLab, hosts: readonly Address[]): Promise<string> {
  await lab.halt(hosts);
  const given = await lab.until(leaderCountsOnTheRest, (syncLimit + 6) * lab.tickMs + 3000);
  return `${formatList(hosts)} halted${given ? ' until the leader dropped them' : ', but the leader still counts them'}`;
}

function leaderCountsOnTheRest(services: Services): boolean {
  const leader = [...services.values()].find((server) => server.mode === 'leader');
  return leader !== undefined && leader.syncedFollowers === servingOf(services).length - 1;
}

async function stall(lab: StageLab, host: Address): Promise<string> {
  await lab.halt([host]);
  const alone = await lab.until(
    (services) => [...services.values()].every((report) => conditionOf({ report }).kind !== 'serves'),
    (syncLimit + 6) * lab.tickMs + 3000,
  );
  return `${host} halted${alone ? ' until the other servers dropped it' : `: ${await roles(lab)}`}`;
}

async function writeFor(
  lab: StageLab,
  state: ReplayState,
  holders: readonly Address[],
  others: readonly Address[],
): Promise<string> {
  const services = await lab.services();
  const leader = leadersOf(services).find((address) => holders.includes(address)) ?? holders[0] ?? '';
  const epoch = services.get(leader)?.epoch;
  // A server that joined earlier than predicted must not receive the write either.
  const followers = [...services.values()].filter(
    ({ address, mode, epoch: own }) => mode === 'follower' && own === epoch && !holders.includes(address),
  );
  const excluded = new Set([...others, ...followers.map((server) => server.address)]);
  const apart = [...excluded].filter((address) => !lab.halted.has(address));
  const kept = apart.length === 0 ? '' : `${await cutOff(lab, apart)}; `;
  const path = `/succession-replay-${state.acknowledged.length + 1}`;
  if (!(await lab.write(leader, path))) return `${kept}the write through ${leader} was not acknowledged`;
  state.acknowledged.push(path);
  return `${kept}${path} acknowledged by ${leader}, while ${rolesLine(await lab.services())}`;
}

/**
 * Makes `host` the leader. Returns whether it leads and all members serve. Elections prefer the newest data,
 * and the id decides only between equal data. So only this member and a bare quorum get a new write.
 */
async function leadFirst(lab: StageLab, host: Address): Promise<boolean> {
  const members = lab.stage.from.map((member) => member.address);
  if (leadersOf(await lab.services()).includes(host)) return true;
  const others = members.filter((address) => address !== host);
  const quorum = quorumOf(members.length);
  const informed = others.slice(0, quorum - 1);
  const behind = others.slice(quorum - 1);
  if (behind.length + 1 < quorum) return false;
  for (const address of behind) await lab.crash(address);
  await lab.until((services) => areServing(services, [host, ...informed]), leadLimitMs);
  if (!(await written(lab, host))) return false;
  for (const address of informed) await lab.crash(address);
  for (const address of behind) await lab.restart(address);
  const elected = await lab.until((services) => leadersOf(services).includes(host), leadLimitMs);
  for (const address of informed) await lab.restart(address);
  return (
    elected &&
    lab.until((services) => leadersOf(services).includes(host) && areServing(services, members), leadLimitMs)
  );
}

/** A server can report that it serves shortly before writes are possible. */
async function written(lab: StageLab, host: Address): Promise<boolean> {
  for (let tries = 0; tries < 20; tries += 1) {
    if (await lab.write(host, `/succession-lead-${tries}`)) return true;
    await new Promise((wake) => setTimeout(wake, lab.tickMs));
  }
  return false;
}
