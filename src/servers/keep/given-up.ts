// Recognizes a history that the operator has given up before. A member can still have its old logs after it has joined
// the others. While the host has their kept copy, they raise no second alarm. Pure.

import { zxidText } from '../disk/disk-files.js';
import type { HostDisk } from '../disk/host-disk.js';
import type { NotContained } from '../history/compare-history.js';

/** The content of the file `given-up` of a kept disk. */
export function historyMark({ last }: NotContained): string {
  return last === null ? 'unknown' : `${zxidText(last.zxid)}@${last.at}`;
}

export function wasGivenUp({ backups }: HostDisk, answer: NotContained): boolean {
  return answer.before !== null && backups.some(({ givenUp }) => givenUp === historyMark(answer));
}
