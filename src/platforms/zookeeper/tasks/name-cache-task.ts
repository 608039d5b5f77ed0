// After a new machine has got the name of a lost one, waits until the other members have forgotten the old address.
// Before that, they could not follow the new member if it won an election.

import type { RunTasks, Task } from '../../../engine/contract/task.js';
import { isIpAddress } from '../../../model/address.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { needsRemedy } from '../../../model/releases.js';
import { formatList } from '../../../model/wording.js';
import type { Plan } from '../../../planner/plan.js';
import type { Transport } from '../../../remote/transport.js';
import { dialAddress } from '../../../servers/host/cluster-spec.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { cacheSecondsOn, shortCacheSeconds } from '../../../servers/member/dns-cache.js';

export function nameCacheTasks(cluster: Cluster, transport: Transport, plan: Plan): RunTasks {
  const renewed = plan.gone.filter(
    (address) =>
      !isIpAddress(dialAddress(cluster, address)) && plan.stages.some(({ fresh }) => fresh.includes(address)),
  );
  const others = addressesIn(plan.to).filter((address) => !renewed.includes(address));
  // The name has moved before this process began: the checks of the hosts have reached the new machine by it.
  const begunMs = performance.now();
  let evidence: string | null = null;
  const task: Task = {
    id: 'name-caches',
    kind: 'dns',
    sentence: `wait until no member has the old address of ${formatList(renewed)} in its cache`,
    estimateMs: 15_000,
    check: () =>
      Promise.resolve(
        evidence === null ? { kind: 'to-do', evidence: [] } : { kind: 'done', evidence: [evidence] },
      ),
    perform: async ({ signal, sleep, progress }) => {
      const times = await Promise.all(
        others.map((address) => staleSeconds({ cluster, transport, signal }, address)),
      );
      const seconds = Math.max(0, ...times);
      const leftMs = Math.max(0, seconds * 1000 - (performance.now() - begunMs));
      progress({ kind: 'waiting', for: [`Java keeps an address for ${seconds} s`], leftMs });
      await sleep(leftMs, signal);
      if (signal.aborted)
        return { kind: 'unknown', reason: 'the wait was interrupted', evidence: [], remedy: 'resume' };
      evidence = `Java keeps an address for ${seconds} s, and that time has passed. A DNS resolver can keep it longer`;
      return { kind: 'done', evidence: [evidence] };
    },
  };
  // The members of a release that never resolves a name again have restarted instead.
  const tasks = renewed.length > 0 && !needsRemedy([plan.zookeeper], 'restart-for-address') ? [task] : [];
  return { beforeRun: () => [], beforeStage: () => [], afterStage: () => [], afterRun: () => tasks };
}

/** How long this member can have an old address. One with a longer cache has restarted in the first stage. */
export async function staleSeconds(hosts: ClusterHosts, address: Address): Promise<number> {
  const seconds = await cacheSecondsOn(hosts, address);
  return seconds > shortCacheSeconds ? 0 : seconds;
}
