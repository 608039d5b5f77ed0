import { decodeFaults, decodePoint, decodeServer, encodeProgress } from '../explorer/progress.js';
import type { ServerSet } from '../../model/bit-set.js';
import { type StateEncoding } from '../explorer/protocol-model.js';

/**
 * The variable part of a replicated log's state. The rest follows from the point of the script. At most 14
 * masters.
 */
export interface LogState {
  /** Index of `CompiledSchedule.points`. */
  point: number;
  faults: number;
  up: ServerSet;
  /** Replicas with the status VOTING, running or not. All others are EMPTY. */
  voting: ServerSet;
  /** Whether write W has been made. The model follows one write. */
  wrote: boolean;
  /** Replicas that have W. */
  has: ServerSet;
  /** Voters that have been running since W was made and will receive it. */
  pending: ServerSet;
  /** The master that wrote W, while it leads and until the next gate; else -1. */
  writer: number;
  /** Whether that master went down before the next gate, so that another master must be elected. */
  orphaned: boolean;
}

export const logEncoding: StateEncoding<LogState> = {
  create: () => ({
    point: 0,
    faults: 0,
    up: 0,
    voting: 0,
    wrote: false,
    has: 0,
    pending: 0,
    writer: -1,
    orphaned: false,
  }),
  encode: (state, words) => {
    const progress = encodeProgress(state.point, state.faults, state.writer);
    words[0] = progress | (state.up << 16) | (state.wrote ? 1 << 30 : 0) | (state.orphaned ? 1 << 31 : 0);
    words[1] = state.voting | (state.has << 14);
    words[2] = state.pending;
  },
  decode: (words, state) => {
    const [first, second] = [words[0] ?? 0, words[1] ?? 0];
    state.point = decodePoint(first);
    state.faults = decodeFaults(first);
    state.writer = decodeServer(first);
    state.up = (first >>> 16) & 0x3fff;
    state.wrote = (first & (1 << 30)) !== 0;
    state.orphaned = first < 0;
    state.voting = second & 0x3fff;
    state.has = second >>> 14;
    state.pending = words[2] ?? 0;
  },
  layout: [
    { word: 0, shift: 16, width: 1 },
    { word: 1, shift: 0, width: 1 },
    { word: 1, shift: 14, width: 1 },
    { word: 2, shift: 0, width: 1 },
  ],
};
