// The lock of a cluster: a node in the ensemble, so that it blocks other runs from any machine.

import { currentLockHolder } from '../../../migrations/locks.js';
import type { Address } from '../../../model/ensemble.js';
import {
  createNode,
  deleteNode,
  makeNode,
  readVersion,
  replaceData,
  statNode,
  syncServer,
} from '../../../clients/zookeeper/client.js';
import {
  type Connection,
  newSession,
  openConnection,
  withConnection,
} from '../../../clients/zookeeper/connection.js';
import { type ClientReach, ownNode, serverReach } from '../../../clients/zookeeper/access.js';
import { hasCode } from '../../../clients/zookeeper/error.js';
import { pause } from '../../../remote/pause.js';
import {
  type ClusterLock,
  type LockHolder,
  lockHolderSchema,
  type LockResult,
  type LockView,
  type Unanswered,
} from '../../../engine/contract/cluster-lock.js';
import { withLimit } from '../../../time/limit.js';
import { accessRemedy } from '../../../clients/zookeeper/access-remedy.js';
import { jsonIn } from '../../../model/json-text.js';
import { commandLimitMs } from '../../../time/pace.js';

/** Persistent: the lock of a killed run stays until the run is resumed or abandoned. */
const lockPath = (reach: ClientReach): string => `${ownNode(reach)}/lock`;
/** Ephemeral: exists while the process with this token has a session. */
const processPath = (reach: ClientReach, token: string): string => `${ownNode(reach)}/process-${token}`;

/** More than an election takes on a slow machine. Usually it takes up to 3 s. */
const limitMs = 20_000;
const pollMs = 250;

type Released = Awaited<ReturnType<ClusterLock['release']>>;

/** The lock of the ensemble with these members. Each operation tries them in turn, for 20 s. */
export function zookeeperLock(reach: ClientReach, addresses: readonly Address[]): ClusterLock {
  let live: LiveNode | null = null;
  // The last member that answered comes first: a host that drops packets costs 3 s, and each step reads the
  // lock.
  const members = [...addresses];
  return {
    acquire: (holder, from, signal) =>
      tryAll(reach, members, signal, async (connection) => {
        await makeNode(connection, ownNode(reach));
        live ??= keepNode(reach, [...members], processPath(reach, holder.token));
        // The process node comes first: a lock without one belongs to a dead process.
        while (!live.isCreated()) {
          if (connection.lost) throw new Error('no session with the ensemble in time');
          await pause(10, signal);
        }
        return acquire(reach, connection, holder, from);
      }),
    release: async (token, signal) => {
      // After a lost answer, a missing node shows that the deletion succeeded.
      let attempt: 'none' | 'sent' = 'none';
      return tryAll(reach, members, signal, async (connection): Promise<Released> => {
        const current = await readLock(reach, connection);
        if (current?.by.token !== token) return { kind: attempt === 'sent' ? 'released' : 'not-held' };
        attempt = 'sent';
        await deleteNode(connection, lockPath(reach), current.version);
        return { kind: 'released' };
      });
    },
    holder: (signal) =>
      tryAll(reach, members, signal, async (connection): Promise<LockView> => {
        const current = await readLock(reach, connection);
        return current === null ? { kind: 'free' } : held(reach, connection, current.by);
      }),
    disconnect: async () => {
      await live?.end();
      live = null;
    },
  };
}

/**
 * Replaces only the version that it has read, so one of two processes fails. If the answer to a write was
 * lost, the next attempt finds this token.
 */
async function acquire(
  reach: ClientReach,
  connection: Connection,
  holder: LockHolder,
  from: string | null,
): Promise<Exclude<LockResult, Unanswered>> {
  const data = Buffer.from(JSON.stringify(holder));
  const path = lockPath(reach);
  const current = await readLock(reach, connection);
  if (current?.by.token === holder.token) return { kind: 'acquired' };
  if (current !== null && current.by.token !== from) return held(reach, connection, current.by);
  try {
    if (current === null) await createNode(connection, path, data, 'persistent');
    else await replaceData(connection, path, data, current.version);
    return { kind: 'acquired' };
  } catch (error) {
    // Another process was faster.
    if (hasCode(error, 'NODEEXISTS', 'BADVERSION')) return acquire(reach, connection, holder, from);
    throw error;
  }
}

async function held(
  reach: ClientReach,
  connection: Connection,
  by: LockHolder,
): Promise<LockView & { readonly kind: 'held' }> {
  return { kind: 'held', by, connected: (await statNode(connection, processPath(reach, by.token))) !== null };
}

/** Null when the lock is free. An unreadable node also counts as held. */
async function readLock(
  reach: ClientReach,
  connection: Connection,
): Promise<{ readonly by: LockHolder; readonly version: number } | null> {
  await syncServer(connection);
  try {
    const { data, version } = (await readVersion(connection, lockPath(reach))).value;
    const text = data.toString('utf8');
    const parsed = lockHolderSchema.safeParse(currentLockHolder(jsonIn(text)));
    return { by: parsed.success ? parsed.data : unreadable(text), version };
  } catch (error) {
    if (hasCode(error, 'NONODE')) return null;
    throw error;
  }
}

function unreadable(text: string): LockHolder {
  const owner = text.slice(0, 100);
  return { run: 'unreadable', owner, since: 'unknown', token: 'unreadable', pid: 1, pidSpace: null };
}

/** Does the work through the first member that answers; unknown when none answers in time. */
function tryAll<T>(
  reach: ClientReach,
  members: Address[],
  stop: AbortSignal,
  work: (connection: Connection) => Promise<T>,
): Promise<T | Unanswered> {
  return withLimit(
    { limitMs: () => commandLimitMs(limitMs), stop },
    async ({ signal: limit }): Promise<T | Unanswered> => {
      let reason = stop.aborted
        ? 'the command was stopped before it could ask a member'
        : 'there is no member to connect to';
      while (!limit.aborted && members.length > 0) {
        for (const address of members) {
          if (limit.aborted) break;
          try {
            const result = await withConnection({ ...serverReach(reach, address), signal: limit }, work);
            members.unshift(...members.splice(members.indexOf(address), 1));
            return result;
          } catch (error) {
            reason = `${address}: ${error instanceof Error ? error.message : String(error)}`;
            const remedy = accessRemedy(error, reach);
            if (remedy !== null) return { kind: 'unknown', isRefused: true, reason: `${reason}. ${remedy}` };
          }
        }
        await pause(pollMs, limit);
      }
      return { kind: 'unknown', reason };
    },
  );
}

/** A node that exists while this process runs. */
interface LiveNode {
  readonly isCreated: () => boolean;
  /** Ends the session, and the node with it. Never rejects. */
  readonly end: () => Promise<void>;
}

/**
 * How long the node outlives a dead process, in ms, but at least two ticks. Must be longer than an election,
 * about 3 s.
 */
const sessionTimeoutMs = 6000;

/** Creates the ephemeral `node`, and keeps its session on any member that serves, until `end`. */
function keepNode(reach: ClientReach, addresses: readonly Address[], node: string): LiveNode {
  const ended = new AbortController();
  const handshake = new AbortController();
  let connection: Connection | null = null;
  let created = false;
  let session = newSession();

  async function stayAt(address: Address): Promise<void> {
    const options = { ...serverReach(reach, address), session, sessionTimeoutMs, handshakeMs: 3000 };
    connection = await openConnection({ ...options, signal: handshake.signal });
    try {
      await createNode(connection, node, Buffer.alloc(0), 'ephemeral').catch((error: unknown) => {
        // This session created it through another member.
        if (!hasCode(error, 'NODEEXISTS')) throw error;
      });
      created = true;
      while (!connection.lost && !ended.signal.aborted) await pause(pollMs, ended.signal);
    } finally {
      if (ended.signal.aborted) await connection.closeSession(1000);
      else connection.disconnect();
      connection = null;
    }
  }

  async function keep(): Promise<void> {
    while (!ended.signal.aborted) {
      for (const address of addresses) {
        if (ended.signal.aborted) return;
        try {
          await stayAt(address);
        } catch (error) {
          if (hasCode(error, 'SESSIONEXPIRED')) session = newSession();
        }
      }
      await pause(pollMs, ended.signal);
    }
  }

  const keeping = keep();
  return {
    isCreated: () => created,
    end: async () => {
      ended.abort();
      if (connection === null) handshake.abort();
      await keeping;
    },
  };
}
