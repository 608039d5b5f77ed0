// Keeps a former leader stopped until the other members have elected a new one, and the clients have found it.
//
// A server binds its client port before it loads its data (`QuorumPeerMain.runFromConfig`). A client that connects meanwhile
// gets no answer, and waits for its session timeout divided by the number of servers. Right after the stop of a leader, all
// clients look for a server. So a leader that starts again at once holds up a part of them, and their sessions can expire.
//
// But an elected leader can lack the answers of a quorum, and then waits for `initLimit` (M.11 in docs/internals/joining-rules.md).
// The answer of the former leader ends that wait. So the former leader also starts when the election takes too long.
// On releases where that can lose writes, engine/loop/stalled-election.ts has the wait instead.

import type { ClientReach } from '../../clients/zookeeper/access.js';
import { observeService } from '../../clients/zookeeper/observe-service.js';
import type { Address } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { addedElectionMs } from '../../planner/data-size.js';
import { electionMs } from '../../planner/durations.js';
import { pause } from '../../remote/pause.js';

const pollMs = 100;
/** An election is overdue after this multiple of its usual time. */
const overdueFactor = 2;

/** `held`: the former leader starts when the wait ends. `restarting`: it starts by itself, so an earlier end helps no election. */
type FormerLeader = 'held' | 'restarting';

/**
 * Resolves when the former leader can start, or when `signal` aborts. Call it before the stop. Never rejects. The caller has the
 * time limit: for a host, that is `await_successor` in service.sh.
 */
export async function awaitNewLeader(
  { dial, clientPort, access }: ClientReach,
  successors: readonly Address[],
  formerLeader: FormerLeader,
  signal: AbortSignal,
): Promise<void> {
  let servedAtMs = performance.now();
  let startAtMs = Infinity;
  let overdueMs = Infinity;
  while (!signal.aborted && performance.now() < startAtMs) {
    const reports = await Promise.all(
      successors.map((address) => observeService(dial(address), clientPort(address), { signal, access })),
    );
    // Nothing would show the end of the election, or one of the others has failed, so that they can need this server.
    if (reports.some(({ isStatusUnknown, port }) => isStatusUnknown === true || port !== 'open')) return;
    const nowMs = performance.now();
    // kazoo doubles its wait after each attempt. So after an election of 6 s, its next attempt can be 6 s away.
    if (reports.some(({ mode }) => mode === 'leader'))
      startAtMs = Math.min(startAtMs, nowMs + (nowMs - servedAtMs));
    else if (reports.every(({ mode }) => mode !== null)) {
      servedAtMs = nowMs;
      overdueMs = Math.min(overdueMs, overdueFactor * usualElectionMs(reports));
    } else if (formerLeader === 'held' && nowMs - servedAtMs > overdueMs) return;
    await pause(pollMs, signal);
  }
}

/** The estimate that a plan has for the data and the clients of these serving members. Infinity if one does not report its size. */
function usualElectionMs(reports: readonly ServiceObservation[]): number {
  const sessions = reports.reduce((sum, { connections }) => sum + (connections ?? 0), 0);
  const times = reports.map(({ version, nodeCount: nodes = null, dataBytes: bytes = null }) => {
    const family = familyOf(version ?? '');
    if (version === null || family === undefined || nodes === null || bytes === null) return Infinity;
    return electionMs[family] + addedElectionMs(version, { nodes, bytes, sessions });
  });
  return Math.max(...times);
}
