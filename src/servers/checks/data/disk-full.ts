// Whether a running server has room for its next snapshot and log. Pure.

import type { CheckCode } from '../../../engine/contract/check-codes.js';
import type { MemberFinding } from '../../../engine/contract/member-checks.js';
import { bytesWords } from '../../../model/wording.js';
import { lackingSpace, formatLackOfSpace, logBlockBytes } from '../../host/free-space.js';
import { type CheckedMember, foundOn } from '../../member/read-server.js';

/** A disk is low below this share of its size, unless it still has room for many snapshots. */
const low = { share: 0.1, snapshots: 20, leastBytes: 5 * 1024 ** 3 };
const leastInodes = 10;

/** A server can write a snapshot when it joins, and then begins a new log. */
export function spaceFindings(member: CheckedMember): readonly MemberFinding[] {
  const { disk, snapshotBytes } = member.host;
  const [data, log = data] = disk;
  if (data === undefined || log === undefined) return [];
  const lacking = lackingSpace([
    { ...data, bytes: snapshotBytes },
    { ...log, bytes: logBlockBytes(member.settings) },
  ]);
  return (data.device === log.device ? [data] : [data, log]).flatMap((space) => {
    const { folder, freeBytes, totalBytes, freeInodes } = space;
    const found = (code: CheckCode, seen: string): MemberFinding =>
      foundOn(member, code, seen, { kind: 'free-space', folder });
    if (freeInodes < leastInodes) return found('disk-full', `${folder} has no free inodes`);
    const lack = lacking.find(({ device }) => device === space.device);
    if (lack !== undefined)
      return found('disk-full', formatLackOfSpace(lack, 'the next snapshot and log need'));
    const enoughBytes = Math.min(
      totalBytes * low.share,
      Math.max(low.leastBytes, low.snapshots * snapshotBytes),
    );
    return freeBytes >= enoughBytes
      ? []
      : found('disk-low', `${folder} has ${bytesWords(freeBytes)} free of ${bytesWords(totalBytes)}`);
  });
}
