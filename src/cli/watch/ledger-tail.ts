// Follows the ledger of a write probe. Memory stays bounded, however long the ledger grows.

import { open } from 'node:fs/promises';
import { GapMeter } from '../../clients/write-probe/gaps.js';
import { type CountedEntry, decodeEntry } from '../../clients/write-probe/ledger.js';
import { advance, countedWithin, type LedgerReader } from '../../clients/write-probe/ledger-figures.js';
import { reportedFigures } from '../../operations/history/run-report.js';
import type { PageAvailability } from '../../output/dashboard/page-source.js';

export interface LedgerTail {
  /** Reads new entries; true when there are any. Read errors are ignored. */
  readonly follow: () => Promise<boolean>;
  readonly read: () => PageAvailability;
}

/** More than the pixels of a chart are not visible. */
const MAX_SLICES = 240;
const FIRST_SLICE_MS = 500;
/** The dashboard shows the last minute, and is some seconds late. */
const RECENT_SECONDS = 70;
const CHUNK_BYTES = 1 << 20;

/** Starts at the beginning of the file, and again when the write probe has replaced the file. */
export function ledgerTail(file: string): LedgerTail {
  let known = { identity: -1, offset: 0, figures: availability() };
  return {
    follow: async () => {
      const before = known.offset;
      try {
        const handle = await open(file, 'r');
        try {
          // The former file exists until the new one is complete, so their inodes differ.
          const { ino: identity } = await handle.stat();
          // Pages see the former figures until the new file is read.
          const next = identity === known.identity ? known : { identity, offset: 0, figures: availability() };
          const buffer = Buffer.alloc(CHUNK_BYTES);
          for (;;) {
            const { bytesRead } = await handle.read(buffer, 0, CHUNK_BYTES, next.offset);
            const end = buffer.subarray(0, bytesRead).lastIndexOf(0x0a) + 1;
            if (end === 0) break;
            for (const line of buffer.toString('utf8', 0, end - 1).split('\n')) {
              const entry = decodeEntry(line);
              if (entry !== undefined) next.figures.add(entry);
            }
            next.offset += end;
          }
          known = next;
        } finally {
          await handle.close();
        }
      } catch {
        // The ledger does not exist.
      }
      return known.offset !== before;
    },
    read: () => known.figures.read(),
  };
}

function availability(): LedgerReader<PageAvailability> {
  const meter = new GapMeter(0, Number.POSITIVE_INFINITY);
  let sliceMs = FIRST_SLICE_MS;
  let originMs: number | null = null;
  let slices: number[] = [];
  const recent = new Map<number, number>();
  /** Makes room for this moment, and returns its slice. */
  const sliceOf = (at: number): number => {
    originMs ??= at;
    while (Math.floor((at - originMs) / sliceMs) >= MAX_SLICES) {
      slices = Array.from({ length: Math.ceil(slices.length / 2) }, (_, index) => {
        return (slices[2 * index] ?? 0) + (slices[2 * index + 1] ?? 0);
      });
      sliceMs *= 2;
    }
    const index = Math.max(0, Math.floor((at - originMs) / sliceMs));
    while (slices.length <= index) slices.push(0);
    return index;
  };
  const count = (at: number): void => {
    const index = sliceOf(at);
    slices[index] = (slices[index] ?? 0) + 1;
    const second = Math.floor(at / 1000);
    recent.set(second, (recent.get(second) ?? 0) + 1);
    const [oldest] = recent.keys();
    if (recent.size > RECENT_SECONDS && oldest !== undefined) recent.delete(oldest);
  };
  const spread = (entry: CountedEntry): void => {
    const fromMs = (originMs ??= entry.fromMs);
    const last = sliceOf(entry.at);
    for (let index = sliceOf(entry.fromMs); index <= last; index += 1) {
      const slice = {
        fromMs: index === 0 ? -Infinity : fromMs + index * sliceMs,
        toMs: fromMs + (index + 1) * sliceMs,
      };
      slices[index] = (slices[index] ?? 0) + countedWithin(entry, slice);
    }
  };
  return {
    add: (entry) => {
      advance(meter, entry);
      if (entry.kind === 'acknowledged') count(entry.at);
      if (entry.kind === 'counted') spread(entry);
    },
    read: () => {
      const figures = meter.read();
      const absences = meter.absences();
      const fromMs = originMs ?? 0;
      const isAbsent = (atMs: number): boolean =>
        absences.some((one) => one.fromMs < atMs && atMs < one.toMs);
      const acknowledged = slices.reduce((sum, writes) => sum + writes, 0);
      const untilSecond = Math.max(0, ...recent.keys()) + 1;
      return {
        recent: {
          untilMs: untilSecond * 1000,
          acknowledged: Array.from(
            { length: RECENT_SECONDS },
            (_, index) => recent.get(untilSecond - RECENT_SECONDS + index) ?? 0,
          ),
        },
        total: reportedFigures({ ...figures, acknowledged }),
        samples: {
          fromMs,
          bucketMs: sliceMs,
          acknowledged: slices.map((writes, index) =>
            writes === 0 && isAbsent(fromMs + (index + 0.5) * sliceMs) ? null : writes,
          ),
          gaps: figures.gaps,
          absences,
        },
      };
    },
  };
}
