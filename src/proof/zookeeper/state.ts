// The state of the model of an ensemble by restarts, and its encoding for the explorer.

import { decodeFaults, decodePoint, decodeServer, encodeProgress } from '../explorer/progress.js';
import type { ServerSet } from '../../model/bit-set.js';
import { type StateEncoding } from '../explorer/protocol-model.js';

/**
 * The variable part of an ensemble's state. The rest follows from the point of the script. At most 14
 * servers.
 */
export interface EnsembleState {
  /** Index of the compiled script's `points`. */
  point: number;
  /** Faults so far. */
  faults: number;
  /** Servers with a process. */
  up: ServerSet;
  /** The leader and the servers that are synced with it; empty without a leader. */
  group: ServerSet;
  /** -1 if no server leads. */
  leader: number;
  /** Servers whose disks can have acknowledged writes. Each write is on a quorum of them. */
  holders: ServerSet;
  /** Whether the last leader had the new server list. The quorum of the holders follows from it. */
  holdersList: 0 | 1;
  /** Servers with an empty disk, or one that never synced. */
  blank: ServerSet;
  /** Servers that have got the new list before their step: see evictions.ts. */
  evicted: ServerSet;
}

/** Field by field, because the model copies a million states in a second. */
export function copyState(target: EnsembleState, source: EnsembleState): void {
  target.point = source.point;
  target.faults = source.faults;
  target.up = source.up;
  target.group = source.group;
  target.leader = source.leader;
  target.holders = source.holders;
  target.holdersList = source.holdersList;
  target.blank = source.blank;
  target.evicted = source.evicted;
}

export const ensembleEncoding: StateEncoding<EnsembleState> = {
  create: () => ({
    point: 0,
    faults: 0,
    up: 0,
    group: 0,
    leader: -1,
    holders: 0,
    holdersList: 0,
    blank: 0,
    evicted: 0,
  }),
  encode: (state, words) => {
    const progress = encodeProgress(state.point, state.faults, state.leader);
    words[0] = progress | (state.group << 16) | (state.holdersList << 30);
    words[1] = state.up | (state.holders << 14);
    words[2] = state.blank | (state.evicted << 14);
  },
  decode: (words, state) => {
    const [first, second, third] = [words[0] ?? 0, words[1] ?? 0, words[2] ?? 0];
    state.point = decodePoint(first);
    state.faults = decodeFaults(first);
    state.leader = decodeServer(first);
    state.group = (first >>> 16) & 0x3fff;
    state.holdersList = first >>> 30 === 0 ? 0 : 1;
    state.up = second & 0x3fff;
    state.holders = second >>> 14;
    state.blank = third & 0x3fff;
    state.evicted = third >>> 14;
  },
  layout: [
    { word: 0, shift: 16, width: 1 },
    { word: 1, shift: 0, width: 1 },
    { word: 1, shift: 14, width: 1 },
    { word: 2, shift: 0, width: 1 },
  ],
};
