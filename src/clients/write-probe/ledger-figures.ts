import { type Gap, type GapFigures, GapMeter } from './gaps.js';
import { type CountedEntry, countedBefore, isWrite, type LedgerEntry } from './ledger.js';

/** The figures of all write probes of a ledger within a window of time. */
export interface LedgerFigures extends GapFigures {
  readonly acknowledged: number;
  /** Writes whose outcome is unknown. */
  readonly unknown: number;
  /** Acknowledged writes that a later read did not find. */
  readonly readsMissing: number;
}

/** From `fromMs` (inclusive) to `toMs` (exclusive), in ms since the epoch. */
interface TimeWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Computes a result from the entries of a ledger. Several of them can share one pass over the file. */
export interface LedgerReader<Result> {
  readonly add: (entry: LedgerEntry) => void;
  readonly read: () => Result;
}

/** Measures a window. Periods without a write probe are no gaps. */
export function windowFigures({ fromMs, toMs }: TimeWindow): LedgerReader<LedgerFigures> {
  const meter = new GapMeter(fromMs, toMs);
  const counts = { acknowledged: 0, unknown: 0, missing: 0 };
  return {
    add: (entry) => {
      advance(meter, entry);
      if (entry.kind === 'counted') counts.acknowledged += countedWithin(entry, meter.window());
      else if (isWrite(entry) && meter.covers(entry.at)) counts[entry.kind] += 1;
    },
    read: () => {
      const { missing: readsMissing, ...written } = counts;
      return { ...written, readsMissing, ...meter.read() };
    },
  };
}

/** How many of the counted writes are inside a window. */
export function countedWithin(entry: CountedEntry, { fromMs, toMs }: TimeWindow): number {
  return countedBefore(entry, toMs) - countedBefore(entry, fromMs);
}

export function advance(meter: GapMeter, entry: LedgerEntry): void {
  switch (entry.kind) {
    case 'start':
      return meter.begin(entry.at);
    case 'acknowledged':
      return meter.acknowledge(entry.at);
    case 'counted':
      return meter.acknowledgeAll(entry.fromMs, entry.at, entry.longestGapMs);
    case 'pace':
      return meter.pace(entry.at, entry.everyMs);
    case 'clock':
      return meter.shift(entry.byMs);
    case 'stop':
      meter.reach(entry.at);
      return meter.end();
    case 'alive':
      return entry.cutOffMs === undefined
        ? meter.reach(entry.at)
        : meter.cutOff(entry.at - entry.cutOffMs, entry.at);
    case 'unknown':
    case 'missing':
    case 'verified':
    case 'deleted':
      return meter.reach(entry.at);
  }
}

/** The data of an availability chart: writes in buckets of equal width, and gaps. */
export interface LedgerSamples {
  readonly bucketMs: number;
  /** Acknowledged writes in each bucket; null: no write probe ran, or it had no path to a server. */
  readonly acknowledged: readonly (number | null)[];
  /** The noticeable gaps, in order of time, ms since the epoch. */
  readonly gaps: readonly Gap[];
  /** The noticeable periods between two write probes. Absent: none. */
  readonly absences?: readonly Gap[];
}

/** Samples a window in this many buckets. */
export function windowSamples({ fromMs, toMs }: TimeWindow, buckets: number): LedgerReader<LedgerSamples> {
  const bucketMs = Math.max(1, Math.ceil((toMs - fromMs) / buckets));
  const acknowledged = Array.from({ length: buckets }, (): number | null => null);
  const meter = new GapMeter(fromMs, toMs);
  const bucketOf = (at: number): number => Math.floor((at - fromMs) / bucketMs);
  const writesIn = (bucket: number, entry: LedgerEntry): number => {
    if (entry.kind !== 'counted')
      return entry.kind === 'acknowledged' && bucket === bucketOf(entry.at) ? 1 : 0;
    return countedWithin(entry, {
      fromMs: fromMs + bucket * bucketMs,
      toMs: fromMs + (bucket + 1) * bucketMs,
    });
  };
  let reachedAt: number | undefined;
  return {
    add: (entry) => {
      advance(meter, entry);
      if (entry.kind === 'alive' && entry.cutOffMs !== undefined) {
        // Earlier entries have counted the start of this time as measured.
        const last = Math.min(buckets, bucketOf(entry.at));
        for (let bucket = Math.max(0, bucketOf(entry.at - entry.cutOffMs) + 1); bucket < last; bucket++)
          if (acknowledged[bucket] === 0) acknowledged[bucket] = null;
        reachedAt = entry.at;
        return;
      }
      const beginsAt = entry.kind === 'counted' ? entry.fromMs : entry.at;
      // The write probe also ran between two of its entries.
      const isAnew = entry.kind === 'start' || entry.kind === 'clock';
      const first = bucketOf(isAnew ? beginsAt : Math.min(beginsAt, reachedAt ?? beginsAt));
      for (let bucket = Math.max(0, first); bucket <= Math.min(buckets - 1, bucketOf(entry.at)); bucket++)
        acknowledged[bucket] = (acknowledged[bucket] ?? 0) + writesIn(bucket, entry);
      reachedAt = entry.kind === 'stop' ? undefined : entry.at;
    },
    read: () => {
      const absences = meter.absences();
      return { bucketMs, acknowledged, gaps: meter.read().gaps, ...(absences.length > 0 && { absences }) };
    },
  };
}
