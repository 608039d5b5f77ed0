// Looks at the load of the members a second time, if the first look makes that worth the time.

import type { Services } from '../../engine/observe/cluster-snapshot.js';
import type { Address } from '../../model/ensemble.js';
import { isLoadSuspect, loadAlarms, loadWatchMs } from '../../model/server-load.js';
import type { ClusterStatus } from '../../output/status/status-schema.js';
import { pause } from '../../remote/pause.js';
import { within } from './cluster.js';

export async function withLoadAlarms(
  status: ClusterStatus,
  observe: (addresses: readonly Address[], signal: AbortSignal) => Promise<Services>,
  stop: AbortSignal | undefined,
): Promise<ClusterStatus> {
  if (!isLoadSuspect(status.members.flatMap(({ load }) => load ?? []))) return status;
  const addresses = status.members.flatMap(({ address, load }) => (load === undefined ? [] : address));
  const services = await within(30_000, stop, async (signal) => {
    await pause(loadWatchMs, signal);
    return observe(addresses, signal);
  });
  const members = status.members.map((member) => {
    const load = services.get(member.address)?.load;
    if (member.load === undefined || load === undefined) return member;
    const alarms = loadAlarms(member.load, load);
    return { ...member, load, ...(alarms.length > 0 && { loadAlarms: alarms }) };
  });
  return { ...status, members };
}
