// Reads the figures about load from the answers to `srvr` and `mntr`.

import type { ServerLoad } from '../../model/server-load.js';

/** The admin server has these keys as they are, and `mntr` with `zk_` before them. */
export const loadKeys = [
  'watch_count',
  'fsync_threshold_exceed_count',
  'cnt_fsynctime',
  'sum_fsynctime',
  'max_fsynctime',
  'cnt_updatelatency',
  'sum_updatelatency',
] as const;

export type LoadFigures = Readonly<Partial<Record<(typeof loadKeys)[number], number | undefined>>>;

/** Java writes a large number as `1.2E7`, and a small one as `5.0E-4`. */
const number = String.raw`(\d{1,19}(?:\.\d{1,20}(?:E-?\d\d?)?)?)`;

function numberIn(text: string, before: string, after = ''): number | undefined {
  const found = new RegExp(`^${before}${number}${after}$`, 'm').exec(text)?.[1];
  return found === undefined ? undefined : Number(found);
}

export function parseLoadFigures(mntr: string): LoadFigures {
  return Object.fromEntries(loadKeys.map((key) => [key, numberIn(mntr, `zk_${key}\t`)]));
}

export function parseLoad(srvr: string, figures: LoadFigures = {}): ServerLoad {
  return {
    averageLatencyMs: numberIn(srvr, 'Latency min/avg/max: [^/\n]*/', '/.*') ?? null,
    maxLatencyMs: numberIn(srvr, 'Latency min/avg/max: [^/\n]*/[^/\n]*/') ?? null,
    waitingRequests: numberIn(srvr, 'Outstanding: ') ?? null,
    receivedPackets: numberIn(srvr, 'Received: ') ?? null,
    connections: numberIn(srvr, 'Connections: ') ?? null,
    znodes: numberIn(srvr, 'Node count: ') ?? null,
    watches: figures.watch_count ?? null,
    slowSyncs: figures.fsync_threshold_exceed_count ?? null,
    syncs: figures.cnt_fsynctime ?? null,
    syncsTotalMs: figures.sum_fsynctime ?? null,
    maxSyncMs: figures.max_fsynctime ?? null,
    writes: figures.cnt_updatelatency ?? null,
    writesTotalMs: figures.sum_updatelatency ?? null,
  };
}
