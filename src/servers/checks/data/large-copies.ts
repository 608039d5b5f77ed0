// Whether backups and kept disks take much of a server's disk. Pure.

import { type MemberFinding, memberFinding } from '../../../engine/contract/member-checks.js';
import { offer } from '../../../engine/contract/next-command.js';
import { bytesWords } from '../../../model/wording.js';
import type { CheckedMember } from '../../member/read-server.js';
import type { CopySize } from '../../storage/copies/catalogue.js';

const largeShare = 0.25;

/** They are large if they take a quarter of the disk, or more than is still free. */
export function largeCopyFindings(
  { address, host }: CheckedMember,
  sizes: readonly CopySize[],
): readonly MemberFinding[] {
  const [crowded] = host.disk.flatMap((space) => {
    const bytes = sizes.reduce(
      (sum, { device, ownBytes }) => sum + (device === space.device ? ownBytes : 0),
      0,
    );
    const isLarge = space.totalBytes > 0 && bytes > Math.min(space.totalBytes * largeShare, space.freeBytes);
    return isLarge ? [{ ...space, bytes }] : [];
  });
  if (crowded === undefined) return [];
  const { bytes, folder, freeBytes, totalBytes } = crowded;
  const seen = `backups and kept disks take ${bytesWords(bytes)} of the ${bytesWords(totalBytes)} on the disk of ${folder}, and ${bytesWords(freeBytes)} are free`;
  const commands = [
    offer({ kind: 'backups' }, 'see which of them have writes that the ensemble lacks'),
    offer({ kind: 'delete-backup', name: 'NAME' }, 'delete one that you no longer need'),
  ];
  return [memberFinding('large-backups', address, seen, { repair: 'other', commands })];
}
