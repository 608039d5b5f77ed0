// The parts of a recovery, in the words that all views and messages use.

import { bytesWords, countWords, moment } from '../../model/wording.js';
import type { DataComparison, Disk, LastTransaction, SourcePlace, PastMoment } from './recovery.js';
import { isKeptDiskName } from './choose-disk.js';

/** `the disk of zk3`, `the backup of run X on zk3`, `the folder /tmp/saved`. */
export function recoverySourceWords(source: SourcePlace): string {
  const before = source.before === undefined ? '' : ` before ${source.before}`;
  switch (source.kind) {
    case 'best-disk':
    case 'disk':
      return `the disk of ${source.host}${before}`;
    case 'backup':
      return `${isKeptDiskName(source.run) ? 'the kept' : 'the backup of run'} ${source.run} on ${source.host}${before}`;
    case 'folder':
    case 'file':
      return `the ${source.kind} ${source.path}${before}`;
  }
}

/** `2026-12-27 03:12:45 UTC`. `at`: in ms since 1970. */
export function timeWords(at: number): string {
  // oxlint-disable-next-line no-restricted-globals -- converts only, reads no clock
  return moment(new Date(at).toISOString());
}

/** It follows "before". With `now`, in ms since 1970, it says how long ago a time was: leave that out in text that is read later. */
export function pastMomentWords(wanted: PastMoment, now?: number): string {
  switch (wanted.kind) {
    case 'zxid':
      return `transaction ${wanted.zxid}`;
    case 'time':
      return `${exactTimeWords(wanted.at)}${now === undefined ? '' : `, ${agoWords(now - wanted.at)}`}${wanted.assumedZone === null ? '' : ` (your time was read in the time zone of this machine, ${wanted.assumedZone})`}`;
    case 'deletion':
      return `the deletion of ${wanted.path}`;
  }
}

/** For a refusal: how `--before TIME` was read. Empty for other moments. */
export function typedTimeLines(wanted: PastMoment | undefined, now: number): readonly string[] {
  return wanted?.kind === 'time' ? [`--before means ${pastMomentWords(wanted, now)}`] : [];
}

function exactTimeWords(at: number): string {
  const fraction = at % 1000 === 0 ? '' : `.${String(at % 1000).padStart(3, '0')}`;
  return timeWords(at).replace(' UTC', `${fraction} UTC`);
}

const agoUnits = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** `90 minutes ago`, `17 hours ago`, `3 hours in the future`. */
function agoWords(agoMs: number): string {
  const lengthMs = Math.abs(agoMs);
  const [unit, unitMs] = agoUnits.find(([, ms]) => lengthMs >= 2 * ms) ?? ['second', 1000];
  return `${countWords(Math.round(lengthMs / unitMs), unit)} ${agoMs < 0 ? 'in the future' : 'ago'}`;
}

/** `0x300000064 from 2026-12-27 03:12:45 UTC`. */
export function transactionWords({ zxid, foundIn, at }: LastTransaction): string {
  const time = timeWords(at);
  return foundIn === 'log' ? `${zxid} from ${time}` : `${zxid}, in a snapshot file from ${time}`;
}

/** `12 kB`, `64 MB`, `1.5 GB`. */
export function dataSizeWords(bytes: number): string {
  return bytes < 1024 ** 2 ? `${Math.ceil(bytes / 1024)} kB` : bytesWords(bytes);
}

/** `zk3: epoch 3, last transaction 0x300000064 from 2026-12-27 03:12:45 UTC, 12 kB`. */
export function diskLine(disk: Disk): string {
  switch (disk.kind) {
    case 'data':
      return `${disk.host}: epoch ${disk.epoch}, intact up to its last transaction ${transactionWords(disk.last)}, ${dataSizeWords(disk.bytes)}`;
    case 'damaged':
      return `${disk.host}: epoch ${disk.epoch}, damaged: ${disk.damage.reason}. It is usable up to ${transactionWords(disk.last)}, ${dataSizeWords(disk.bytes)}`;
    case 'empty':
      return `${disk.host}: no data`;
    case 'unusable':
      return `${disk.host}: its data can't be used: ${disk.reason}`;
  }
}

const betweenServersWords = {
  digests: 'the digests of all servers agree',
  znodes: 'all servers have the same values and zxids in the znodes that were compared',
  'node-counts': 'all servers have the same number of znodes; they report no digests',
  nothing: 'the servers were not compared with each other',
} as const;

/** One clause for the comparison with the source, and one for that between the servers. */
export function comparisonWords({ withSource, betweenServers }: DataComparison): readonly [string, string] {
  const between = betweenServersWords[betweenServers];
  if (withSource.kind === 'not-compared') {
    const reason =
      withSource.because === 'no-digest'
        ? 'the source has recorded no digest of that tree'
        : 'the servers report no digest';
    return [`the served tree was not compared with the source, because ${reason}`, between];
  }
  const isEqual = withSource.kind === 'equal';
  return [
    withSource.by === 'first-transaction'
      ? `the leader has started with ${isEqual ? 'the' : 'another'} digest ${isEqual ? 'that' : 'than'} follows from the one that the source has recorded`
      : `${isEqual ? 'no' : 'a'} server has found a difference from the digests in the source while it loaded the data`,
    between,
  ];
}
