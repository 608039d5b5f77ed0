import type { Outcome } from '../../../engine/contract/platform.js';
import { addressesIn, idOf } from '../../../model/ensemble.js';
import { pause } from '../../../remote/pause.js';
import { withLimit } from '../../../time/limit.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { writesItsList } from '../../../servers/member/zoo-cfg/server-files.js';
import type { ListOfServer } from './prepare-files.js';
import { changeList } from './reconfigure.js';

/** Longer than each member needs to write a changed server list. */
const limitMs = 30_000;
const pollMs = 200;

/**
 * With `reconfigEnabled=true`, the servers write their list themselves. Then this lets the ensemble add the
 * new observers of `list`, and waits until the file on its host has them. These observers need not run.
 *
 * Returns null if the action can go on: the file has the observers, or the action must write them.
 */
export async function listObservers(
  hosts: ClusterHosts,
  { address, ensemble, observers }: ListOfServer,
): Promise<Outcome | null> {
  if (observers === 'unchanged') return null;
  const through = addressesIn(ensemble);
  return withLimit({ limitMs, stop: hosts.signal }, async ({ signal }) => {
    const limited = { ...hosts, signal };
    while (!signal.aborted) {
      const server = await observeHost(limited, address);
      // A server that is down gets the list from the leader when it has started.
      if (server.kind === 'unknown' || server.files === null || !server.running) return null;
      if (!writesItsList(hosts.cluster, server.files)) return null;
      const { observers: from = [] } = server;
      const added = observers.filter((observer) => idOf(from, observer.address) === undefined);
      const [first] = added;
      if (first === undefined) return null;
      const outcome = await changeList(limited, {
        kind: 'change-observers',
        address: first.address,
        from,
        ensemble: [...from, ...added].sort((a, b) => a.id - b.id),
        through,
      });
      if (outcome.kind !== 'done') return outcome;
      await pause(pollMs, signal);
    }
    return failed(
      `the file of ${address} does not get the new list`,
      `read the log of ZooKeeper on ${address}`,
    );
  });
}
