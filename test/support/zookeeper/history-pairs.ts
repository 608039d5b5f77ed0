// Pairs of a disk and the disk of a leader that has reached 0x300000009, with the result of their comparison.

import { completeSnapshot as tree } from './data-files.js';
import { type Files, logOf, transaction, writes, zxid } from './history-files.js';

export const early = writes(1, 1, 10);
export const late = logOf(writes(3, 1, 9));
export const usual = { 'snapshot.0': tree, ...logOf(early), ...late };
export const anew = { 'snapshot.0': tree, ...logOf(writes(1, 1, 20, 2_000_000)), ...late };
const tail = (...more: readonly (readonly [seconds: number, what: string])[]): Files =>
  logOf(
    early,
    ...more.map(([seconds, what], index) =>
      transaction(zxid(1, 11 + index), 1_001_000 + seconds * 1000, what),
    ),
  );

export const historyPairs: readonly (readonly [
  string,
  disk: Files,
  leader: Files,
  kind: string,
  before?: string,
])[] = [
  ['an earlier state', logOf(writes(1, 1, 7)), usual, 'contained'],
  ['the state of the leader', usual, usual, 'contained'],
  ['a higher acceptedEpoch', { ...usual, acceptedEpoch: '9' }, usual, 'contained'],
  [
    'a clock that was set back',
    { ...logOf(early), ...logOf(writes(3, 1, 9, 5)) },
    { ...logOf(early), ...logOf(writes(3, 1, 9, 5)) },
    'contained',
  ],
  [
    'a skipped end without a write of an application',
    tail([0, 'open'], [1, '/succession/writes/1'], [2, 'close']),
    usual,
    'contained',
  ],
  [
    'a gap that a snapshot of the leader has filled',
    { ...logOf(writes(1, 1, 4)), 'snapshot.300000004': tree, ...logOf(writes(3, 5, 9)) },
    usual,
    'contained',
  ],
  ['the unanswered writes of a crashed leader', logOf(writes(1, 1, 900)), usual, 'unconfirmed'],
  ['a skipped write of an application beside our znodes', tail([0, '/succession/app']), usual, 'unconfirmed'],
  ['those of a leader that was frozen', tail([0, '/a'], [3600, '/b']), usual, 'unconfirmed'],
  ['a time that the leader has purged', logOf(early), { 'snapshot.300000002': tree, ...late }, 'unknown'],
  [
    'a time that the leader has got as a snapshot',
    logOf(writes(1, 1, 15)),
    { ...usual, 'snapshot.300000000': tree },
    'unknown',
  ],
  [
    'a log that the leader has too, but has left behind',
    logOf(early),
    { ...logOf(early), 'snapshot.300000004': tree, ...logOf(writes(3, 5, 9)) },
    'unknown',
  ],
  ['a snapshot after its logs', { ...logOf(early), 'snapshot.300000004': tree }, usual, 'unknown'],
  ['a compressed log', { ...usual, 'log.200000001.gz': 'x' }, usual, 'unknown'],
  ['rubbish at the end of a log', logOf(early, Buffer.alloc(12), Buffer.from('rubbish')), usual, 'unread'],
  ['a higher currentEpoch', { ...usual, currentEpoch: '4' }, usual, 'other-history'],
  ['a later transaction', logOf(writes(3, 1, 10)), usual, 'other-history'],
  ['a later snapshot', { ...usual, 'snapshot.300000020': tree }, usual, 'other-history'],
  ['the zxids of a leader that has begun anew', logOf(early), anew, 'other-history'],
  ['more of these zxids than that leader', logOf(writes(1, 1, 30)), anew, 'other-history'],
  [
    'a skipped write before the session of a run',
    tail([0, '/a'], [1, 'open'], [2, '/succession/lock']),
    usual,
    'other-history',
  ],
  ['a skipped session that has written', tail([0, 'open'], [1, '/a']), usual, 'other-history'],
  ['skipped writes of several minutes', tail([0, '/a'], [90, '/b'], [180, '/c']), usual, 'other-history'],
  ['skipped writes of two epochs', { ...tail([0, '/a']), ...logOf(writes(2, 1, 1)) }, usual, 'other-history'],
  [
    'a snapshot among its skipped writes',
    { ...logOf(writes(1, 1, 30)), 'snapshot.100000014': tree },
    usual,
    'other-history',
  ],
  [
    'the log of its time as a standalone server',
    { ...logOf(writes(0, 1, 5)), 'snapshot.300000000': tree, ...late },
    usual,
    'other-history',
    '0x6',
  ],
  [
    'the new history right behind its own',
    { ...logOf(early), ...logOf(writes(1, 11, 20, 2_000_000)) },
    anew,
    'other-history',
    '0x10000000b',
  ],
  [
    'both histories in one log',
    logOf(early, writes(1, 11, 20, 2_000_000)),
    anew,
    'other-history',
    '0x10000000b',
  ],
];
