// A script by reconfiguration as sets of servers, with the server lists that follow each other.

import { count, has, type ServerSet } from '../../model/bit-set.js';
import {
  type Address,
  addressesIn,
  type Ensemble,
  ensembleOf,
  idOf,
  quorumOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { invariant, at } from '../../model/invariant.js';
import { startSets, type ServerSets } from '../zookeeper/compiled-schedule.js';
import type { Script } from '../zookeeper/script.js';
import { isRefused } from '../zookeeper/topology.js';
import { listEncoding, type ListState, maxLists, maxListServers, withVersion } from './state.js';
import type { StepKind } from '../../model/stage.js';

/** A server list. A server counts if its id is in the list, at any address. */
export interface CountedList {
  readonly members: Ensemble;
  readonly counts: ServerSet;
  readonly quorum: number;
}

/** A step has two points: before its gate and after it. */
export interface ListPoint extends ServerSets {
  readonly phase: 'gate' | 'act' | 'done';
  /** The index of the next step. At the end, the number of steps. */
  readonly step: number;
  readonly kind: StepKind | null;
  readonly target: ServerSet;
  /** The server list that must be active at the gate. */
  readonly version: number;
  /** Servers outside this list and the target. The gate ignores whether they serve. */
  readonly outside: ServerSet;
}

export interface CompiledReconfiguration {
  readonly script: Script;
  readonly addresses: readonly Address[];
  readonly all: ServerSet;
  readonly lists: readonly CountedList[];
  readonly points: readonly ListPoint[];
  /** Pairs of servers with one id that did not both run at the start. */
  readonly sharedIds: readonly ServerSet[];
  readonly fresh: ServerSet;
  /** `isRefused` */
  readonly refused: ServerSet;
  readonly start: ListState;
}

/** Whether a script is small enough for the model. */
export function fitsLists(script: Script): boolean {
  const changes = script.steps.filter(({ kind }) => kind === 'add' || kind === 'remove').length;
  return (
    addressesIn(script.from, script.to).length <= maxListServers &&
    2 + changes <= maxLists + (isAtStart(script) ? 1 : 0)
  );
}

/** Otherwise a server can still have the list from the start of the stage. */
function isAtStart({ configuration, from }: Script): boolean {
  return configuration === undefined || sameEnsemble(configuration, from);
}

export function isQuorum({ counts, quorum }: CountedList, set: ServerSet): boolean {
  return count(set & counts) >= quorum;
}

/**
 * Throws `InvariantError` for a script that is too large, and for steps that a stage by reconfiguration
 * cannot have.
 */
export function compileReconfiguration(script: Script): CompiledReconfiguration {
  const { from, to, steps, configuration = from } = script;
  const addresses = [...addressesIn(from, to)].sort((a, b) => claimedId(script, a) - claimedId(script, b));
  invariant(
    fitsLists(script),
    `a script has at most ${maxListServers} servers, ${maxLists} lists: ${addresses.length}`,
  );
  const startPoint = startSets(script, addresses);
  const { setOfHosts } = startPoint;
  const counted = (members: Ensemble): CountedList => ({
    members,
    counts: setOfHosts(
      addresses.filter((address) => members.some(({ id }) => id === claimedId(script, address))),
    ),
    quorum: quorumOf(members.length),
  });
  const lists = [counted(from), ...(isAtStart(script) ? [] : [counted(configuration)])];
  const start = startOf(script, addresses, lists.length - 1, startPoint);
  let { due, revivable, fenced, installed, serving } = startPoint;
  revivable |= setOfHosts(removedBefore(script));
  const points: ListPoint[] = [];
  const pointAt = (phase: ListPoint['phase'], step: number): void => {
    const { kind = null, host } = steps[step] ?? {};
    const version = lists.length - 1;
    const { members } = at(lists, version);
    const outside = setOfHosts(
      addresses.filter((address) => idOf(members, address) === undefined && idOf(to, address) === undefined),
    );
    const target = host === undefined ? 0 : setOfHosts([host]);
    const sets = { due, revivable, fenced, installed, serving: serving & ~outside };
    points.push({ phase, step, kind, target, version, outside, ...sets });
  };
  for (const [step, { kind, host, serving: after }] of steps.entries()) {
    pointAt('gate', step);
    pointAt('act', step);
    const target = setOfHosts([host]);
    switch (kind) {
      case 'stop':
        [due, revivable] = [due & ~target, revivable | target];
        break;
      case 'fence':
        [due, revivable, fenced] = [due & ~target, revivable & ~target, fenced | target];
        break;
      case 'join':
      case 'start':
        [due, revivable, fenced] = [due | target, revivable & ~target, fenced & ~target];
        if (kind === 'join') installed |= target;
        break;
      case 'add':
      case 'remove': {
        const { members } = at(lists, lists.length - 1);
        const changed = changedBy(script, members, kind, host);
        if (!sameEnsemble(changed, members)) lists.push(counted(changed));
        break;
      }
      case 'move':
      case 'install':
      case 'update':
      case 'restart':
        invariant(false, `${kind} ${host} is no step of a stage by reconfiguration`);
    }
    serving = setOfHosts(after);
  }
  pointAt('gate', steps.length);
  pointAt('done', steps.length);
  invariant(points.length < 512, `a script has fewer than 512 points: ${points.length}`);
  return {
    script,
    addresses,
    all: setOfHosts(addresses),
    lists,
    points,
    sharedIds: script.allowSharedIds === true ? [] : sharedIdPairs(script, addresses, start.up),
    fresh: setOfHosts(emptied(script).filter((address) => addresses.includes(address))),
    refused: setOfHosts(addresses.filter((address) => isRefused(script, address))),
    start,
  };
}

/** Hosts that start from an empty ZooKeeper disk in the stage. */
function emptied({ fresh, reseeds = [] }: Script): readonly string[] {
  return [...fresh, ...reseeds];
}

function claimedId({ from, to }: Script, address: string): number {
  return idOf(to, address) ?? idOf(from, address) ?? 0;
}

function changedBy(script: Script, list: Ensemble, kind: 'add' | 'remove', host: string): Ensemble {
  if (kind === 'remove') return list.filter(({ address }) => address !== host);
  const id = claimedId(script, host);
  return ensembleOf([
    ...list.filter((member) => member.id !== id && member.address !== host),
    { id, address: host },
  ]);
}

/**
 * Servers that were removed before the script starts and are not fenced. They can have missed their removal.
 */
function removedBefore({ from, configuration = from, servers }: Script): readonly Address[] {
  return servers
    .filter(({ running, fenced }) => !running && !fenced)
    .map(({ address }) => address)
    .filter((address) => idOf(from, address) !== undefined && idOf(configuration, address) === undefined);
}

function startOf(
  script: Script,
  addresses: readonly Address[],
  first: number,
  { setOfHosts, having, due, serving }: ReturnType<typeof startSets>,
): ListState {
  const { from, configuration = from, servers } = script;
  const state = listEncoding.create();
  state.up = due;
  state.leader = script.leader === null ? -1 : addresses.indexOf(script.leader);
  state.group = state.leader < 0 ? 0 : serving | (1 << state.leader);
  state.holders = state.group | serving || setOfHosts(addressesIn(configuration));
  const empty = having(
    ({ address, installed, running }) =>
      !installed &&
      !running &&
      idOf(configuration, address) === undefined &&
      idOf(from, address) === undefined,
  );
  const fresh = emptied(script);
  const unsynced =
    having((server) => server.installed && fresh.includes(server.address)) & ~(state.group | serving);
  state.blank = empty | unsynced;
  for (const { address, running } of servers) {
    const server = addresses.indexOf(address);
    // A server that is down can have missed the last change.
    const version = running && !has(state.blank, server) ? first : 0;
    state.active = withVersion(state.active, server, version);
    state.logged = withVersion(state.logged, server, version);
  }
  state.committed = first;
  return state;
}

function sharedIdPairs(script: Script, addresses: readonly Address[], up: ServerSet): readonly ServerSet[] {
  return addresses.flatMap((address, index) =>
    addresses.flatMap((other, rank) => {
      const pair = (1 << index) | (1 << rank);
      const isPair = rank > index && claimedId(script, address) === claimedId(script, other);
      return isPair && (up & pair) !== pair ? [pair] : [];
    }),
  );
}
