// What a server reports about its load, and which of it is alarming. Pure.

import * as z from 'zod';

const figure = z.number().min(0).nullable();

/** Null: the release does not report the figure, or the server allows neither `mntr` nor its admin server. */
export const serverLoadSchema = z.object({
  /** Of all requests since the server began to serve. */
  averageLatencyMs: figure,
  maxLatencyMs: figure,
  /** Requests of its clients that it has not answered yet. */
  waitingRequests: figure,
  /** Each four-letter word counts too. */
  receivedPackets: figure,
  /** With those that ask for these figures. */
  connections: figure,
  znodes: figure,
  watches: figure,
  /** Before 3.6: the syncs of the log that took longer than `fsync.warningthresholdms`. */
  slowSyncs: figure,
  /** From 3.6: the syncs of the log, the time of all, and the longest one. */
  syncs: figure,
  syncsTotalMs: figure,
  maxSyncMs: figure,
  /** From 3.6: the writes of its own clients, and the time of all. */
  writes: figure,
  writesTotalMs: figure,
});

export type ServerLoad = Readonly<z.infer<typeof serverLoadSchema>>;

/** What was alarming while a server was watched. `value`: a time in ms for `latency` and `sync-time`, else a count. */
export const loadAlarmSchema = z.object({
  kind: z.enum(['latency', 'waiting-requests', 'sync-time', 'slow-syncs']),
  value: z.number(),
});

export type LoadAlarm = Readonly<z.infer<typeof loadAlarmSchema>>;

/** The time between two looks at a suspect ensemble. A sync of more than a second can end in it. */
export const loadWatchMs = 3000;

/** A healthy server needs a few ms, and about 100 ms between continents. */
const slowMs = 500;
/** A tenth of the usual `globalOutstandingLimit`, at which a server stops reading from its clients. */
const manyRequests = 100;

/** Whether a second look is worth its time: requests wait now, and they are many, or some have been slow. */
export function isLoadSuspect(loads: readonly ServerLoad[]): boolean {
  const waiting = Math.max(0, ...loads.map(({ waitingRequests }) => waitingRequests ?? 0));
  const longestMs = Math.max(0, ...loads.flatMap((load) => [load.maxLatencyMs ?? 0, load.maxSyncMs ?? 0]));
  return waiting >= manyRequests || (waiting > 0 && longestMs >= slowMs);
}

/** Most figures sum up the whole life of a server. So only what has happened between two looks counts, and no old peak. */
export function loadAlarms(before: ServerLoad, now: ServerLoad): readonly LoadAlarm[] {
  const growth = (key: keyof ServerLoad): number => Math.max(0, (now[key] ?? 0) - (before[key] ?? Infinity));
  const mean = (total: keyof ServerLoad, count: keyof ServerLoad): number =>
    growth(count) === 0 ? 0 : growth(total) / growth(count);
  // An average or a maximum rises only by a request that takes at least the new value.
  const risen = (key: keyof ServerLoad): number => (growth(key) > 0 ? (now[key] ?? 0) : 0);
  const latencyMs = Math.max(
    mean('writesTotalMs', 'writes'),
    risen('averageLatencyMs'),
    risen('maxLatencyMs'),
  );
  const alarm = (kind: LoadAlarm['kind'], value: number, limit: number): readonly LoadAlarm[] =>
    value >= limit ? [{ kind, value: Math.round(value) }] : [];
  return [
    ...alarm('sync-time', mean('syncsTotalMs', 'syncs'), slowMs),
    ...alarm('slow-syncs', growth('slowSyncs'), 1),
    ...alarm('latency', latencyMs, slowMs),
    ...alarm(
      'waiting-requests',
      Math.min(before.waitingRequests ?? 0, now.waitingRequests ?? 0),
      manyRequests,
    ),
  ];
}
