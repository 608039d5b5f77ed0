// Verifies and deletes the znodes of the write probe in batches: 448,000 of them would fill a heap of 256 MiB.

import type { LedgerEntry } from './ledger.js';
import type { PendingWrite, PendingWrites, WriteBatch } from './pending-writes.js';
import { ZooKeeperError } from '../zookeeper/error.js';

/** An acknowledged write that a member does not have. */
export interface MissingWrite {
  readonly write: PendingWrite;
  /** What the member has instead, for messages. */
  readonly found: string;
}

/** An open session with one member. The functions reject when the member stops answering. */
export interface VerifyingMember {
  readonly address: string;
  /** The writes that it lacks. */
  readonly lostOf: (batches: readonly WriteBatch[]) => Promise<readonly MissingWrite[]>;
  /** Deletes a node and all nodes below it. Missing nodes are no error. */
  readonly remove: (path: string) => Promise<void>;
  readonly end: () => Promise<void>;
}

export interface VerifyHost {
  readonly pending: PendingWrites;
  /** Writes an entry to the ledger, and adds it to `pending`. */
  readonly record: (entry: LedgerEntry) => void;
  /** Resolves when all entries are on the disk. */
  readonly save: () => Promise<void>;
  readonly now: () => number;
  /**
   * Null when the member does not answer, or has not applied transaction `zxid` yet. So a new host that runs alone does not
   * count as a member that lost its writes.
   */
  readonly open: (address: string, zxid: bigint) => Promise<VerifyingMember | null>;
}

/**
 * How many finished batches wait for a member that does not answer. With 1000 writes each they take 6 MB of each member's
 * heap, and last 17 minutes at ten writes a second. In most steps a member is down for less.
 */
export const maxWaitingBatches = 10;

/**
 * Checks every write of the finished batches on every member, then deletes the batches. So the cluster holds few nodes, and
 * every write is checked. The disk has the entry `verified` before the first deletion: otherwise a restart could take a
 * deleted write for a lost one.
 *
 * If a member does not answer, the batches wait. Beyond {@link maxWaitingBatches} the oldest ones are verified on the other
 * members only, and deleted. The absent member must still show the newer writes when it returns. Members apply transactions in
 * order, so a member with the newer writes has had the older ones too.
 *
 * A lost write is recorded as `missing`. From then on nothing is deleted. Rejects when the ledger can't be written.
 */
export async function verifyBatches(host: VerifyHost, addresses: readonly string[]): Promise<void> {
  const { pending, record, now } = host;
  const closed = pending.closed();
  if (closed.length === 0 && pending.undeleted().length === 0) return;
  const newest = closed.at(-1)?.writes.at(-1)?.czxid ?? 0n;
  const opened = await Promise.all(addresses.map((address) => host.open(address, newest)));
  const members = opened.filter((member) => member !== null);
  try {
    const due = members.length === addresses.length ? closed : overdue(closed);
    const answers = await Promise.all(members.map((member) => findLostOn(member, due)));
    const lost = new Map(answers.flatMap((answer) => answer ?? []).map((loss) => [loss.write.path, loss]));
    for (const { write, via } of lost.values())
      record({ kind: 'missing', at: now(), client: write.client, number: write.number, via, czxid: null });
    const having = members.filter((_, index) => answers[index] !== null).map(({ address }) => address);
    if (lost.size > 0 || having.length === 0) return;
    for (const { parent, writes } of having.length === addresses.length ? due : overdue(closed))
      record({ kind: 'verified', at: now(), parent, count: writes.length, members: having });
    if (pending.undeleted().length === 0) return;
    await host.save();
    for (const parent of pending.undeleted())
      if (await removeThroughAny(members, parent)) record({ kind: 'deleted', at: now(), parent });
  } finally {
    await Promise.all(members.map((member) => member.end()));
  }
}

function overdue(closed: readonly WriteBatch[]): readonly WriteBatch[] {
  return closed.slice(0, Math.max(0, closed.length - maxWaitingBatches));
}

/** The writes that the member lacks; null when it stopped answering. */
async function findLostOn(
  member: VerifyingMember,
  batches: readonly WriteBatch[],
): Promise<readonly (MissingWrite & { readonly via: string })[] | null> {
  try {
    const lost = await member.lostOf(batches);
    return lost.map((loss) => ({ ...loss, via: member.address }));
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    return null;
  }
}

/** False when every member failed. The next round tries again. */
async function removeThroughAny(members: readonly VerifyingMember[], path: string): Promise<boolean> {
  for (const member of members) {
    try {
      await member.remove(path);
      return true;
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
    }
  }
  return false;
}
