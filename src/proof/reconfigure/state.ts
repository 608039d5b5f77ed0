import { decodeFaults, decodePoint, decodeServer, encodeProgress } from '../explorer/progress.js';
import type { ServerSet } from '../../model/bit-set.js';
import { type StateEncoding } from '../explorer/protocol-model.js';
import type { EnsembleState } from '../zookeeper/state.js';

/** The limit of an exploration. A state has room for ten, but their proof takes minutes. */
export const maxListServers = 8;

/** The limit for the number of server lists in one script. */
export const maxLists = 4;

/** The index of a server list for each server, two bits each. Use `versionOf`. */
export type Versions = number;

/**
 * The variable part of the state of an ensemble that changes its own list. Lists are numbered 0, 1, … `group`
 * also has servers without a vote.
 */
export interface ListState extends Omit<EnsembleState, 'holdersList' | 'evicted'> {
  /** The active list of each server (C.1). */
  active: Versions;
  /** Servers that have seen a proposal for the list after their active one (C.1). */
  seen: ServerSet;
  /** For each server, the newest change in its log that is active or can still become active. */
  logged: Versions;
  /** The newest list that was ever active: that of the last leader. */
  committed: number;
}

export function versionOf(versions: Versions, server: number): number {
  return (versions >>> (2 * server)) & 3;
}

export function withVersion(versions: Versions, server: number, version: number): Versions {
  return (versions & ~(3 << (2 * server))) | (version << (2 * server));
}

export const listEncoding: StateEncoding<ListState> = {
  create: () => ({
    point: 0,
    faults: 0,
    up: 0,
    group: 0,
    leader: -1,
    holders: 0,
    blank: 0,
    active: 0,
    seen: 0,
    logged: 0,
    committed: 0,
  }),
  encode: (state, words) => {
    words[0] = encodeProgress(state.point, state.faults, state.leader) | (state.committed << 16);
    words[1] = state.up | (state.group << 10) | (state.holders << 20);
    words[2] = state.active | (state.seen << 20);
    words[3] = state.logged | (state.blank << 20);
  },
  decode: (words, state) => {
    const [first, second, third, fourth] = [words[0] ?? 0, words[1] ?? 0, words[2] ?? 0, words[3] ?? 0];
    state.point = decodePoint(first);
    state.faults = decodeFaults(first);
    state.leader = decodeServer(first);
    state.committed = first >>> 16;
    state.up = second & 0x3ff;
    state.group = (second >>> 10) & 0x3ff;
    state.holders = second >>> 20;
    state.active = third & 0xfffff;
    state.seen = third >>> 20;
    state.logged = fourth & 0xfffff;
    state.blank = fourth >>> 20;
  },
  layout: [
    { word: 1, shift: 0, width: 1 },
    { word: 1, shift: 10, width: 1 },
    { word: 1, shift: 20, width: 1 },
    { word: 2, shift: 0, width: 2 },
    { word: 2, shift: 20, width: 1 },
    { word: 3, shift: 0, width: 2 },
    { word: 3, shift: 20, width: 1 },
  ],
};
