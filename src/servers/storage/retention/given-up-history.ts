// Recognizes a history that the operator has given up before, so that it raises no second alarm. Pure.

import { zxidText } from '../disk/disk-files.js';
import type { HostDisk } from '../disk/host-disk.js';
import type { NotContained } from '../history/comparison-result.js';
import { hasRecoveryBetween } from '../../../planner/recovery/choose-disk.js';

/** The content of the file `given-up` of a kept disk. */
export function givenUpMarker({ last }: NotContained): string {
  return last === null ? 'unknown' : `${zxidText(last.zxid)}@${last.at}`;
}

/** A member can still have its old logs after it has joined the others. They are given up while the host has their kept copy. */
export function wasGivenUp({ backups }: HostDisk, answer: NotContained): boolean {
  return answer.before !== null && backups.some(({ givenUp }) => givenUp === givenUpMarker(answer));
}

/** With a recovery, the operator has chosen the data. `present`: a disk of the ensemble as it is now. */
export function isFromBeforeRecovery(backup: HostDisk, present: HostDisk): boolean {
  const epoch = backup.listing.files.reduce((most, { zxid }) => Math.max(most, Number(zxid >> 32n)), 0);
  return hasRecoveryBetween(epoch, present.listing.currentEpoch);
}
