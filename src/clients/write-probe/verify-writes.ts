import { slicesOf } from '../../model/slices.js';
import type { LostWrites } from '../../model/write-probe.js';
import { withLimit } from '../../time/limit.js';
import { removeBelow } from '../zookeeper/node-tree.js';
import { type PendingWrite, readPendingWrites, type WriteBatch } from './pending-writes.js';
import type { MissingWrite, VerifyingMember } from './verify-batches.js';
import { type ClientReach, serverReach } from '../zookeeper/access.js';
import { listHistory, statNode, syncServer } from '../zookeeper/client.js';
import { type Connection, newSession, openConnection } from '../zookeeper/connection.js';
import { ZooKeeperError } from '../zookeeper/error.js';

/** The check of all acknowledged writes of a ledger. */
export interface LedgerVerification {
  readonly acknowledged: number;
  readonly members: readonly LostWrites[];
}

export interface VerifyWritesOptions extends ClientReach {
  readonly signal?: AbortSignal;
}

const requestsAtOnce = 256;
const batchesAtOnce = 16;
const maxExamples = 10;

/**
 * Checks every unverified write of the ledger on each member, after a `sync`. A node with another czxid also counts as lost. No
 * write probe can write to the ledger meanwhile. Throws when a member does not answer, or the ledger can't be read.
 */
export async function verifyLedger(
  ledgerFile: string,
  addresses: readonly string[],
  options: VerifyWritesOptions,
): Promise<LedgerVerification> {
  const pending = await readPendingWrites(ledgerFile);
  const batches = pending.all();
  const writes = batches.reduce((sum, batch) => sum + batch.writes.length, 0);
  const members = await withLimit({ stop: options.signal }, async ({ signal, abort }) => {
    try {
      const checks = addresses.map(async (address) => {
        const lost = await lostOn(address, batches, { ...options, signal });
        const examples = lost.slice(0, maxExamples).map(({ found }) => found);
        const checked = pending.verifiedOn(address) + writes;
        return { address, checked, lost: lost.length, examples };
      });
      return await Promise.all(checks);
    } finally {
      // After a failure the other checks are useless.
      abort();
    }
  });
  return { acknowledged: pending.verified + writes, members };
}

async function lostOn(
  address: string,
  batches: readonly WriteBatch[],
  options: VerifyWritesOptions,
): Promise<readonly MissingWrite[]> {
  try {
    const member = await openMember(address, 0n, options);
    try {
      return await member.lostOf(batches);
    } finally {
      await member.end();
    }
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`can't check the acknowledged writes on ${address}: ${reason}`, { cause: error });
  }
}

/**
 * Opens a session with a member that has applied all committed transactions. Null when the member does not answer, or has not
 * applied transaction `zxid`: servers refuse clients that have seen a newer one.
 */
export async function openVerifyingMember(
  address: string,
  zxid: bigint,
  options: VerifyWritesOptions,
): Promise<VerifyingMember | null> {
  try {
    return await openMember(address, zxid, options);
  } catch (error) {
    if (error instanceof ZooKeeperError) return null;
    throw error;
  }
}

async function openMember(
  address: string,
  zxid: bigint,
  options: VerifyWritesOptions,
): Promise<VerifyingMember> {
  const connection = await openConnection({
    ...serverReach(options, address),
    session: { ...newSession(), lastZxidSeen: zxid },
    sessionTimeoutMs: 30_000,
    handshakeMs: 5000,
    ...(options.signal ? { signal: options.signal } : {}),
  });
  const end = (): Promise<void> => connection.closeSession(1000);
  try {
    await syncServer(connection);
  } catch (error) {
    await end();
    throw error;
  }
  return {
    address,
    lostOf: (batches) => lostInBatches(connection, batches),
    remove: (path) => removeBelow(connection, path),
    end,
  };
}

async function lostInBatches(
  connection: Connection,
  batches: readonly WriteBatch[],
): Promise<readonly MissingWrite[]> {
  const lost: MissingWrite[] = [];
  for (const some of slicesOf(batches, batchesAtOnce)) {
    const complete = await Promise.all(some.map((batch) => isComplete(connection, batch)));
    const doubtful = some.flatMap(({ writes }, index) => (complete[index] === true ? [] : writes));
    lost.push(...(await lostWrites(connection, doubtful)));
  }
  return lost;
}

/**
 * Checks a batch with two requests. A client sends each write once, so a node with its name is that write, unless it was deleted
 * and created again. The parent shows that no child was ever deleted. The transaction of the newest write shows that the parent
 * was not created again. False proves no loss: then each write is looked up.
 */
async function isComplete(connection: Connection, { parent, writes }: WriteBatch): Promise<boolean> {
  const newest = writes.at(-1);
  if (newest === undefined) return true;
  const [children, fault] = await Promise.all([listHistory(connection, parent), faultOf(connection, newest)]);
  if (children === null || children.changes !== children.names.length || fault !== null) return false;
  const names = new Set(children.names);
  return writes.every(({ number }) => names.has(String(number)));
}

async function lostWrites(
  connection: Connection,
  writes: readonly PendingWrite[],
): Promise<readonly MissingWrite[]> {
  const lost: MissingWrite[] = [];
  for (const some of slicesOf(writes, requestsAtOnce)) {
    const faults = await Promise.all(some.map((write) => faultOf(connection, write)));
    lost.push(...faults.filter((fault) => fault !== null));
  }
  return lost;
}

async function faultOf(connection: Connection, write: PendingWrite): Promise<MissingWrite | null> {
  const node = await statNode(connection, write.path);
  if (node?.czxid === write.czxid) return null;
  const found = node === null ? 'no such node' : `created by 0x${node.czxid.toString(16)}`;
  return { write, found: `${write.path} of 0x${write.czxid.toString(16)}: ${found}` };
}
