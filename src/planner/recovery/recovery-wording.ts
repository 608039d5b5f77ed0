// The parts of a recovery, in the words that all views and messages use.

import { bytesWords, moment } from '../../model/wording.js';
import type { Disk, LastTransaction, RecoverySource } from './recovery.js';

/** `the disk of zk3`, `the backup of run X on zk3`, `the folder /tmp/saved`. */
export function recoverySourceWords(source: RecoverySource): string {
  switch (source.kind) {
    case 'best-disk':
    case 'disk':
      return `the disk of ${source.host}`;
    case 'backup':
      return `the backup of run ${source.run} on ${source.host}`;
    case 'folder':
      return `the folder ${source.path}`;
  }
}

/** `0x300000064 from 2026-12-27 03:12:45 UTC`. */
export function transactionWords({ zxid, foundIn, at }: LastTransaction): string {
  // oxlint-disable-next-line no-restricted-globals -- converts only, reads no clock
  const time = moment(new Date(at).toISOString());
  return foundIn === 'log' ? `${zxid} from ${time}` : `${zxid}, in a snapshot file from ${time}`;
}

/** `12 kB`, `64 MB`, `1.5 GB`. */
export function dataSizeWords(bytes: number): string {
  return bytes < 1024 ** 2 ? `${Math.ceil(bytes / 1024)} kB` : bytesWords(bytes);
}

/** `zk3: epoch 3, last transaction 0x300000064 from 2026-12-27 03:12:45 UTC, 12 kB`. */
export function diskLine(disk: Disk): string {
  switch (disk.kind) {
    case 'data':
      return `${disk.host}: epoch ${disk.epoch}, last transaction ${transactionWords(disk.last)}, ${dataSizeWords(disk.bytes)}`;
    case 'empty':
      return `${disk.host}: no data`;
    case 'unusable':
      return `${disk.host}: its data can't be used: ${disk.reason}`;
  }
}
