import { type Ensemble, idOf } from '../../../model/ensemble.js';
import type { ListedObserver } from '../../../engine/contract/observer.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { pause } from '../../../remote/pause.js';
import { withLimit } from '../../../time/limit.js';
import { failed } from '../../outcome.js';
import type { ClusterHosts } from '../cluster-file.js';
import { observeHost } from '../host/observe-host.js';
import { changeList } from '../server-list/change-list.js';
import { writesItsList } from '../server-list/server-files.js';

/** More than a change of the list takes until each member has written it. */
const limitMs = 30_000;
const pollMs = 200;

interface ListWithObservers {
  readonly address: string;
  readonly ensemble: Ensemble;
  readonly observers: readonly ListedObserver[];
}

/**
 * Where the servers write their list themselves: lets the ensemble add these observers, and waits until the file of `address` has them.
 * An observer need not run for that. Null: the file has them, or the next action writes them.
 */
export async function listObservers(
  hosts: ClusterHosts,
  { address, ensemble, observers }: ListWithObservers,
): Promise<Outcome | null> {
  const { cluster } = hosts;
  const through = ensemble.map((member) => member.address);
  return withLimit({ limitMs, stop: hosts.signal }, async ({ signal }) => {
    while (!signal.aborted) {
      const seen = await observeHost({ ...hosts, signal }, address);
      // A server that is down reads the list when it has started.
      if (seen.kind === 'unknown' || seen.files === null || !seen.running) return null;
      if (!writesItsList(cluster, seen.files)) return null;
      const { observers: from = [] } = seen;
      const added = observers.filter((one) => idOf(from, one.address) === undefined);
      const [first] = added;
      if (first === undefined) return null;
      const next = [...from, ...added].sort((a, b) => a.id - b.id);
      const change = { kind: 'add', role: 'observer', address: first.address, through } as const;
      const outcome = await changeList(cluster, { ...change, from, ensemble: next }, signal);
      if (outcome.kind !== 'done') return outcome;
      await pause(pollMs, signal);
    }
    return failed(
      `the file of ${address} does not get the new list`,
      `read the log of ZooKeeper on ${address}`,
    );
  });
}
