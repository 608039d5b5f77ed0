import { expect, test } from 'vitest';
import { isLoadSuspect, loadAlarms, type ServerLoad } from './server-load.js';

/** A server whose disk stalled once, long ago. */
const calm: ServerLoad = {
  averageLatencyMs: 800,
  maxLatencyMs: 9000,
  waitingRequests: 0,
  receivedPackets: 20,
  connections: 3,
  znodes: 9,
  watches: 0,
  slowSyncs: 4,
  syncs: 10,
  syncsTotalMs: 9000,
  maxSyncMs: 8900,
  writes: 10,
  writesTotalMs: 9100,
};

test.each<[Partial<ServerLoad>, object[]]>([
  [{}, []],
  [{ averageLatencyMs: 700, syncs: 20, syncsTotalMs: 9020, writes: 20, writesTotalMs: 9150 }, []],
  [{ waitingRequests: 900 }, []],
  [{ syncs: 12, syncsTotalMs: 11_400 }, [{ kind: 'sync-time', value: 1200 }]],
  [{ slowSyncs: 6 }, [{ kind: 'slow-syncs', value: 2 }]],
  [{ writes: 12, writesTotalMs: 10_300 }, [{ kind: 'latency', value: 600 }]],
  [{ averageLatencyMs: 850 }, [{ kind: 'latency', value: 850 }]],
  [{ maxLatencyMs: 9500 }, [{ kind: 'latency', value: 9500 }]],
])('after an old peak, the change %j gives %j', (change, alarms) => {
  expect(loadAlarms(calm, { ...calm, ...change })).toEqual(alarms);
});

test('a figure that the first look lacks has not grown', () => {
  expect(loadAlarms({ ...calm, slowSyncs: null, syncs: null, syncsTotalMs: null }, calm)).toEqual([]);
});

test('many requests must wait at both looks', () => {
  expect(loadAlarms({ ...calm, waitingRequests: 400 }, { ...calm, waitingRequests: 150 })).toEqual([
    { kind: 'waiting-requests', value: 150 },
  ]);
});

test('only waiting requests cost a second look', () => {
  const quick = { ...calm, maxLatencyMs: 40, maxSyncMs: 30, waitingRequests: 3 };
  const ensembles = [[calm], [quick], [quick, calm], [{ ...quick, waitingRequests: 100 }]];
  expect(ensembles.map(isLoadSuspect)).toEqual([false, false, true, true]);
});
