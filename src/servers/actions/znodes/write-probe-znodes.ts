// The write probe of a run, and the nodes that it leaves in the ensemble.

import { forgetPending } from '../../../clients/write-probe/pending-writes.js';
import { RunningWriteProbe, type WriteProbeOptions } from '../../../clients/write-probe/write-probe.js';
import { type ClientReach, ownNode, serverReach } from '../../../clients/zookeeper/access.js';
import { withConnection } from '../../../clients/zookeeper/connection.js';
import { removeTree } from '../../../clients/zookeeper/node-tree.js';
import { renewRecentTransactions } from '../../../clients/zookeeper/renew-log.js';
import type { WriteProbe } from '../../../engine/contract/write-probe.js';
import type { Address } from '../../../model/ensemble.js';

/**
 * The parent of all nodes of the write probe. Only the run that holds the lock writes here, so it can delete
 * all of them at its end, also those of an abandoned run.
 */
const writesNode = (reach: ClientReach): string => `${ownNode(reach)}/writes`;

/** `run`: the name of the run. */
type WriteProbePlace = Pick<WriteProbeOptions, 'ledgerFile' | 'clients' | 'pauseMs'> & {
  readonly run: string;
};

/** The write probe of a run. Start and stop it once. */
export function zookeeperWriteProbe(reach: ClientReach, place: WriteProbePlace): WriteProbe {
  const writeProbe = new RunningWriteProbe({ ...place, ...reach, root: `${writesNode(reach)}/${place.run}` });
  return {
    forgetEarlier: () => forgetPending(place.ledgerFile, Date.now()),
    start: (addresses, during) => writeProbe.start(addresses, during),
    moveTo: (addresses) => writeProbe.moveTo(addresses),
    rest: () => writeProbe.rest(),
    wake: () => writeProbe.wake(),
    read: () => writeProbe.read(),
    stop: () => writeProbe.stop(),
    verify: async (addresses, signal) => {
      try {
        return { kind: 'verified', ...(await writeProbe.verify(addresses, signal)) };
      } catch (error) {
        return { kind: 'unknown', reason: error instanceof Error ? error.message : String(error) };
      }
    },
    renewLog: (addresses, signal) =>
      throughFirst(addresses, (address) =>
        withConnection({ ...serverReach(reach, address), signal }, renewRecentTransactions),
      ),
    clear: (addresses, signal) => clearWrites(reach, addresses, 'every run', signal),
  };
}

/**
 * Deletes the nodes of the write probe through the first member that answers. Only the holder of the
 * cluster's lock passes `every run`. Never throws: the next run deletes what is left.
 */
export async function clearWrites(
  reach: ClientReach,
  addresses: readonly Address[],
  of: 'every run' | { readonly run: string },
  signal: AbortSignal,
): Promise<void> {
  const node = of === 'every run' ? writesNode(reach) : `${writesNode(reach)}/${of.run}`;
  await throughFirst(addresses, (address) => removeTree({ ...serverReach(reach, address), signal }, node));
}

async function throughFirst(
  addresses: readonly Address[],
  work: (address: Address) => Promise<unknown>,
): Promise<boolean> {
  for (const address of addresses) {
    try {
      await work(address);
      return true;
    } catch {
      // Try the next member.
    }
  }
  return false;
}
