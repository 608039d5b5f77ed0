// Ends all sessions in the data of a recovery, before any server starts.
//
// All servers get one more log, with a `closeSession` for each session. Each server then deletes the same ephemeral znodes
// while it loads. To empty the table of sessions in the snapshot would not do: only the leader would delete them.

import { recoveryEpoch } from '../../../planner/recovery/choose-disk.js';
import type { EndedSessions, Recovery } from '../../../planner/recovery/recovery.js';
import { zxidText } from '../../storage/disk/disk-files.js';
import { logWithRecords, transactionHeader } from '../../storage/formats/log-format.js';
import { transactionTypes } from '../../storage/formats/transaction-format.js';
import { ephemeralCount, type Tree } from '../../storage/tree/read-tree.js';

export interface ClosingLog {
  readonly kind: 'log';
  readonly name: string;
  readonly bytes: Buffer;
  readonly ended: EndedSessions;
}

/** `recorded`: the digest that the source has logged for this tree, if any. Pure. */
export function closingLog(
  tree: Tree,
  recorded: string | null,
  { highestEpoch, observedAt }: Pick<Recovery, 'highestEpoch' | 'observedAt'>,
): ClosingLog {
  // No leader has had this epoch. The recovery's own is known only after the stop, and clear-config-znode.ts uses that one.
  const first = (BigInt(recoveryEpoch(highestEpoch) - 1) << 32n) + 1n;
  // A standalone server goes on from its last zxid. It refuses a client that has seen a later one, and does not tell it
  // that its session has ended. So there is a transaction even without a session.
  const sessions = tree.sessions.length === 0 ? [0n] : tree.sessions;
  const ends = new Map(sessions.map((session, index) => [session, first + BigInt(index)]));
  // Each version reads a record without a body, and finds the ephemeral znodes itself.
  const records = [...ends].map(([session, zxid]) =>
    transactionHeader({ session, zxid, at: observedAt, type: transactionTypes.closeSession }),
  );
  return {
    kind: 'log',
    name: `log.${first.toString(16)}`,
    bytes: logWithRecords(records),
    ended: {
      sessions: tree.sessions.length,
      ephemerals: ephemeralCount(tree),
      lastZxid: zxidText(first + BigInt(sessions.length - 1)),
      // Only a tree with the recorded digest tells what the servers must have.
      digest: tree.digest !== null && tree.digest() === recorded ? tree.digest(ends) : null,
    },
  };
}
