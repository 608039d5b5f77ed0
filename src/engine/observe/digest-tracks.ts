// Decides whether the data of a server really differ from those of the leader.
//
// `zk_digest_mismatches_count` rises after each applied transaction that leaves a wrong digest, from the
// start of the process on (`DataTree.compareDigest` at release-3.8.0). So if the data differ, the count grows
// with each write.
//
// A count that is above 0 but constant has a harmless cause. A follower whose sync fails syncs again in the
// same process (a NullPointerException in `Learner.syncWithLeader`, ZOOKEEPER-4394, fixed in 3.9.3). Its log
// then has the same transactions twice. When it reads this log (`FileTxnSnapLog.fastForwardFromEdits`), it
// counts a mismatch for each repeated transaction, but ends with the right data.
//
// We measured this 13 times in 76 rounds of restarts under load on 3.8.0, with counts from 6 to 1451. We
// compared eleven of these servers with their leader, and all nodes were equal.

import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Services } from './cluster-snapshot.js';

/** How the mismatch count of one server has developed during a gate. */
export interface DigestTrack {
  readonly count: number;
  readonly zxid: bigint;
  /** In how many samples the zxid has risen since the count last grew. */
  readonly rises: number;
  /** In how many samples the count has grown since the verdict was last `agrees`. */
  readonly growths: number;
  readonly verdict: 'unknown' | 'agrees' | 'differs';
}

/** Has a track for each server that serves and has counted a mismatch. */
export type DigestTracks = ReadonlyMap<Address, DigestTrack>;

/**
 * The data agree if the count stays constant after so many rises of the zxid. One rise is not enough: the
 * count comes from `mntr` and the zxid from `srvr`, so they are not from the same moment.
 */
const enoughRises = 2;

/** The data differ if the count grows so often. A repeated sync can make it grow once or twice. */
const enoughGrowths = 3;

/** The tracks after one more sample. A track begins again if its server stops serving or its count falls. */
export function trackDigests(tracks: DigestTracks, services: Services): DigestTracks {
  const next = new Map<Address, DigestTrack>();
  for (const service of services.values()) {
    const count = service.digestMismatches ?? 0;
    if (count === 0 || service.mode === null || service.zxid === null) continue;
    const before = tracks.get(service.address);
    next.set(service.address, nextTrack(before, count, BigInt(service.zxid)));
  }
  return next;
}

/**
 * The servers that probably have the wrong data. `differing` count mismatches, which a leader never does: the digests are its own. So
 * if all followers count them, the leader is the odd one, with each observer that has its data. One against one proves nothing.
 */
export function oddServers(
  differing: readonly Address[],
  serving: readonly Pick<ServiceObservation, 'address' | 'mode'>[],
): readonly Address[] {
  const agreeing = serving.filter(({ address }) => !differing.includes(address));
  const leader = agreeing.find(({ mode }) => mode === 'leader');
  if (leader === undefined || differing.length < 2 || agreeing.some(({ mode }) => mode === 'follower'))
    return differing;
  return [...new Set([leader, ...agreeing])].map(({ address }) => address);
}

function nextTrack(before: DigestTrack | undefined, count: number, zxid: bigint): DigestTrack {
  if (before === undefined || count < before.count)
    return { count, zxid, rises: 0, growths: 0, verdict: 'unknown' };
  if (count > before.count) {
    const growths = before.growths + 1;
    return { count, zxid, rises: 0, growths, verdict: growths >= enoughGrowths ? 'differs' : 'unknown' };
  }
  // An election raises the zxid too (its upper 32 bits), but applies no transaction.
  const rose = zxid > before.zxid && zxid >> 32n === before.zxid >> 32n;
  const rises = before.rises + (rose ? 1 : 0);
  if (before.rises >= enoughRises) return { count, zxid, rises, growths: 0, verdict: 'agrees' };
  return { ...before, zxid, rises };
}
