// Finds running servers that can be stuck with the old address of another member. Pure.
//
// That a moved member has joined proves nothing: the higher id opens the connection of an election. The others need its
// address only when it wins one (`Learner.findLeader`).

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { isIpAddress } from '../../../model/address.js';
import { needsRemedy } from '../../../model/releases.js';
import { formatList } from '../../../model/wording.js';
import { restartRemedy } from '../../../servers/member/read-server.js';
import { cacheSecondsOf, shortCacheSeconds } from '../../../servers/member/dns-cache.js';
import type { PlainMember } from './plain-member.js';

export function nameCacheFindings(members: readonly PlainMember[]): readonly MemberFinding[] {
  return members.flatMap((member) => {
    const { address, host, service, peers, cache } = member;
    const named = members.filter(
      (other) =>
        other !== member && peers.some((line) => line.address === other.address && !isIpAddress(line.host)),
    );
    const isOldRelease = service.version !== null && needsRemedy([service.version], 'restart-for-address');
    const keptSeconds = isOldRelease ? Infinity : cacheSecondsOf(host.options, cache.cacheSetting);
    if (named.length === 0 || keptSeconds <= shortCacheSeconds || service.mode === null) return [];
    const keeps = `it keeps the address of a name for ${keptSeconds === Infinity ? 'ever' : `${keptSeconds} s`}`;
    const moved = named.filter((other) =>
      mayHaveMoved(other, Math.min(keptSeconds, secondsSinceSetUp(cache))),
    );
    if (moved.length > 0 && service.mode !== 'observer') {
      const names = formatList(moved.map((other) => other.address));
      const seen = `${keeps}, and ${names} got a new myid after its start. It can't follow a leader at a new address`;
      return [memberFinding('old-address', address, seen, restartRemedy(address, 'resolve the names again'))];
    }
    const remedy =
      'remove networkaddress.cache.ttl from java.security, and -Dsun.net.inetaddr.ttl from its options';
    // For an old release, the planner knows this from the version, and no setting helps.
    return isOldRelease
      ? []
      : [
          memberFinding(
            'names-cached',
            address,
            `${keeps}, so it would not find a member that moves`,
            remedy,
          ),
        ];
  });
}

/** People set up a new ensemble one host after the other, and each server starts as soon as it has its `myid`. */
const setUpSeconds = 3600;

/** Since the server started. If that was its first start, the time for the set-up of the other members is left out. */
function secondsSinceSetUp({ idAge = 0, processAge = 0 }: PlainMember['cache']): number {
  return idAge - processAge < setUpSeconds ? processAge - setUpSeconds : processAge;
}

/**
 * Whether the member was set up by hand within the last `withinSeconds`. All who serve have reached the leader, and a run that gives
 * a name to a new machine restarts the others itself.
 */
function mayHaveMoved({ service, observed, cache }: PlainMember, withinSeconds: number): boolean {
  const isNew = cache.idAge !== undefined && cache.idAge < withinSeconds;
  return service.mode === 'follower' && observed.stamp === null && isNew;
}
