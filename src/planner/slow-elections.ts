// Elections of ZooKeeper 3.4 that a lost machine delays.
//
// A server of 3.4 sends all its votes from one thread, and that thread also opens the connections
// (`QuorumCnxManager.toSend`; changed by ZOOKEEPER-3756 in 3.5.8). A machine without power neither accepts nor
// refuses a connection. So a server that lists such a machine waits 3 to 5 s in each round of votes, while the
// next rounds queue up. A new machine at that address, or a running host without a server, refuses at once.
//
// Example: zk6 replaces the lost zk3, and the leader zk5 restarts while only zk4 has the new server list. A quorum
// of three then needs the vote of zk1 or zk2, and both still wait for zk3.

import { type Address, addressesIn, type Ensemble, quorumOf } from '../model/ensemble.js';
import type { ZooKeeperFamily } from '../model/family.js';
import type { Stage, Step } from './plan.js';
import { notRebuiltYet } from './stage-state.js';

/**
 * Time without writes in such an election, in ms. Measured with five members of 3.4.8
 * (`npm run bench:dcos -- --job recover`), and assumed for other sizes.
 */
export const slowElectionMs = 20_000;

/** A step whose election needs the vote of a server that lists the lost machines `silent`. */
export interface SlowElection {
  readonly step: Step;
  readonly silent: readonly Address[];
}

/** The slow elections of a plan. `gone`: the members whose machines are lost. */
export function slowElections(
  stages: readonly Stage[],
  gone: readonly Address[],
  family: ZooKeeperFamily,
): readonly SlowElection[] {
  if (family === '3.5.4') return [];
  const lost = notRebuiltYet(gone, stages);
  const lostIn = (list: Ensemble): readonly Address[] =>
    addressesIn(list).filter((one) => lost.includes(one));
  return stages.flatMap(({ from, ensemble, steps }) =>
    steps.flatMap((step, index) => {
      if (step.elections === 0) return [];
      const updated = steps
        .slice(0, index + 1)
        .flatMap(({ kind, host }) => (kind === 'update' || kind === 'install' ? [host] : []));
      const silentFor = step.serving.map((voter) => lostIn(updated.includes(voter) ? ensemble : from));
      const quick = silentFor.filter((silent) => silent.length === 0).length;
      const silent = [...new Set(silentFor.flat())];
      return silent.length === 0 || quick >= quorumOf(ensemble.length) ? [] : [{ step, silent }];
    }),
  );
}
