// The load of the members, for people and for Prometheus.

import { duration } from '../../model/duration.js';
import type { LoadAlarm, ServerLoad } from '../../model/server-load.js';
import { countWords } from '../../model/wording.js';
import type { ClusterStatus } from './status-schema.js';

/** A line for each member with an alarming figure. */
export function loadLines({ members }: ClusterStatus): readonly string[] {
  return members.flatMap(({ address, loadAlarms = [] }) =>
    loadAlarms.length === 0 ? [] : `High load on ${address}: ${loadAlarms.map(alarmWords).join('; ')}.`,
  );
}

function alarmWords({ kind, value }: LoadAlarm): string {
  switch (kind) {
    case 'sync-time':
      return `its disk took ${duration(value)} for a sync of the log`;
    case 'slow-syncs':
      return `its disk had ${countWords(value, 'slow sync')} of the log`;
    case 'latency':
      return `a request took ${duration(value)} or more`;
    case 'waiting-requests':
      return `${value} requests waited`;
  }
}

/** The name and the help of each gauge. The names differ from those of ZooKeeper's own exporter. */
export const loadGauges: readonly (readonly [keyof ServerLoad, string, string])[] = [
  [
    'averageLatencyMs',
    'average_latency_seconds',
    'The average time of a request since the member began to serve.',
  ],
  ['maxLatencyMs', 'max_latency_seconds', 'The longest time of a request since the member began to serve.'],
  ['waitingRequests', 'waiting_requests', 'Requests that the member has not answered yet.'],
  ['receivedPackets', 'received_packets', 'Packets from clients since the member began to serve.'],
  ['connections', 'connections', 'Connections to the client port.'],
  ['znodes', 'znodes', 'The number of znodes.'],
  ['watches', 'watches', 'The number of watches.'],
  ['slowSyncs', 'slow_syncs', 'Syncs of the log above fsync.warningthresholdms. Before ZooKeeper 3.6.'],
  ['syncs', 'syncs', 'Syncs of the log. From ZooKeeper 3.6.'],
  ['syncsTotalMs', 'syncs_seconds', 'The time of all syncs of the log.'],
  ['maxSyncMs', 'max_sync_seconds', 'The longest sync of the log.'],
  ['writes', 'writes', 'Writes of the clients of the member. From ZooKeeper 3.6.'],
  ['writesTotalMs', 'writes_seconds', 'The time of all these writes.'],
];
