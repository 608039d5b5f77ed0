// Order of steps in a stage by reconfiguration.

import { type Address, addressOf, idOf, quorumOf } from '../../model/ensemble.js';
import {
  changedList,
  predictReconfigure,
  predictReconfigureStep,
  type ReconfigureState,
} from '../predict/reconfigure.js';
import { reseedReason } from './reason.js';
import { isGone, isRefused } from '../../proof/zookeeper/topology.js';
import type { KeyedSchedule, PlannedStep } from './planned-step.js';
import type { StepKind, ServerState } from '../../model/stage.js';

interface Choice {
  readonly kind: StepKind;
  readonly host: Address;
  readonly reason: string;
}

/**
 * The steps that complete a stage by reconfiguration from any of its states, without the excluded list
 * changes. Empty when it is complete, null when a step would leave no quorum. The list changes by one member
 * at a time. A server with different data stops first, and a removed server is stopped and fenced before any
 * other step. A new member joins when the former owner of its id is removed, stopped and fenced, and is added
 * only when it follows. Among the possible list changes, the one with the highest failure tolerance is used:
 * additions before removals, the leader last.
 */
export function keyedReconfigure(
  stageState: ReconfigureState,
  excluded: ReadonlySet<string>,
): KeyedSchedule | null {
  const [steps, keys]: [PlannedStep[], string[]] = [[], []];
  for (let now = stageState; ;) {
    const choice = nextChoice(now, excluded);
    if (choice === null) return isReconfigured(now) ? { steps, keys, stopsAll: false } : null;
    const { after, ...prediction } = predictReconfigureStep(now, choice.kind, choice.host);
    if (prediction.failureTolerance < 0) return null;
    keys.push(choiceKey(now, choice));
    steps.push({ ...choice, ...prediction });
    now = after;
  }
}

function isReconfigured(stageState: ReconfigureState): boolean {
  const { configuration, to, servers } = stageState;
  const members = servers.filter((server) => idOf(to, server.address) !== undefined);
  return (
    configuration.length === to.length &&
    members.every(
      ({ address, running }) => isIn(stageState, address) && (running || isGone(stageState, address)),
    )
  );
}

function choiceKey({ configuration, servers }: ReconfigureState, { kind, host }: Choice): string {
  const standing = servers.map(({ running, fenced }) => (running ? 'r' : fenced ? 'f' : 's')).join('');
  return `${configuration.map(({ address }) => address).join(' ')} ${standing}: ${kind} ${host}`;
}

function nextChoice(stageState: ReconfigureState, excluded: ReadonlySet<string>): Choice | null {
  if (predictReconfigure(stageState).leader === null) return null;
  return (
    firstChoice(stageState, (server) => stopOrFence(stageState, server)) ??
    firstChoice(stageState, (server) =>
      needsJoin(stageState, server) ? joinOf(stageState, server) : null,
    ) ??
    bestChange(stageState, excluded)
  );
}

function firstChoice(
  stageState: ReconfigureState,
  choose: (server: ServerState) => Choice | null,
): Choice | null {
  for (const server of stageState.servers) {
    const choice = choose(server);
    if (choice !== null) return choice;
  }
  return null;
}

function stopOrFence(stageState: ReconfigureState, server: ServerState): Choice | null {
  const { address: host, running, fenced, installed } = server;
  if (isIn(stageState, host) || idOf(stageState.to, host) !== undefined) {
    const reason =
      stageState.reseeds?.includes(host) === true ? reseedReason : 'it must start with an empty disk';
    return running && !installed ? { kind: 'stop', host, reason } : null;
  }
  if (running) return { kind: 'stop', host, reason: 'it is no longer in the list' };
  if (fenced) return null;
  const id = idOf(stageState.from, host);
  const successor = id === undefined ? undefined : addressOf(stageState.to, id);
  const reason =
    successor === undefined
      ? 'it must not restart with the old list'
      : `it must not restart: ${successor} takes its id ${id}`;
  return { kind: 'fence', host, reason };
}

/** One at a time: the next member joins when the previous one follows. */
function needsJoin(stageState: ReconfigureState, { address, running }: ServerState): boolean {
  const id = idOf(stageState.to, address);
  if (running || id === undefined || mustBeListed(stageState, address) || isGone(stageState, address))
    return false;
  const predecessor = addressOf(stageState.from, id);
  if (predecessor === undefined || predecessor === address) return true;
  const before = stageState.servers.find((server) => server.address === predecessor);
  return !isIn(stageState, predecessor) && before?.running !== true && before?.fenced !== false;
}

/** A member that returns with Kerberos between the servers: it can join only when it is on the list. */
function mustBeListed(stageState: ReconfigureState, address: Address): boolean {
  return isRefused(stageState, address) && !isIn(stageState, address);
}

function joinOf(stageState: ReconfigureState, { address: host, installed }: ServerState): Choice {
  const reason = isIn(stageState, host)
    ? 'it is a member and down: it starts with the present server list'
    : installed
      ? 'it starts with its old data, and follows without a vote first'
      : 'it copies the data first, and gets its vote later';
  return { kind: 'join', host, reason };
}

/** The list change with the highest failure tolerance. Null when none is possible now. */
function bestChange(stageState: ReconfigureState, excluded: ReadonlySet<string>): Choice | null {
  const candidates = stageState.servers.flatMap(({ address, running }) => {
    const id = idOf(stageState.to, address);
    if (isIn(stageState, address)) return id === undefined ? [removalOf(stageState, address)] : [];
    const isFree = id !== undefined && addressOf(stageState.configuration, id) === undefined;
    const canFollow = mustBeListed(stageState, address) ? !stageState.fresh.includes(address) : running;
    return canFollow && isFree && !isGone(stageState, address) ? [additionOf(stageState, address)] : [];
  });
  const ranked = candidates
    .filter((choice) => choice.kind !== 'remove' || stageState.configuration.length > 2)
    .filter((choice) => !excluded.has(choiceKey(stageState, choice)))
    .map((choice) => ({ choice, rank: rankOf(stageState, choice) }))
    .sort((a, b) => compare(b.rank, a.rank));
  return ranked[0]?.choice ?? null;
}

/** Compares from the left. More is better. */
function rankOf(stageState: ReconfigureState, { kind, host }: Choice): readonly number[] {
  const { failureTolerance, elections, after } = predictReconfigureStep(stageState, kind, host);
  return [failureTolerance, -elections, predictReconfigure(after).failureTolerance, kind === 'add' ? 1 : 0];
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, index) => value !== b[index]);
  return at < 0 ? 0 : (a[at] ?? 0) - (b[at] ?? 0);
}

function additionOf(stageState: ReconfigureState, host: Address): Choice {
  const size = changedList(stageState, 'add', host).length;
  const why = mustBeListed(stageState, host)
    ? 'with Kerberos, members accept it only when it is on their list'
    : 'it follows and gets a vote';
  return { kind: 'add', host, reason: `${why}: the quorum is ${quorumOf(size)} of ${size}` };
}

function removalOf(stageState: ReconfigureState, host: Address): Choice {
  const size = stageState.configuration.length - 1;
  const running = stageState.servers.find((server) => server.address === host)?.running === true;
  const why =
    stageState.leader === host
      ? 'it leads, and hands over to a follower'
      : running
        ? 'no server restarts'
        : 'it is down';
  return {
    kind: 'remove',
    host,
    reason: `it leaves the list: the quorum is ${quorumOf(size)} of ${size}; ${why}`,
  };
}

function isIn({ configuration }: ReconfigureState, address: Address): boolean {
  return idOf(configuration, address) !== undefined;
}
