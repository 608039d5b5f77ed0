// The trees that the members serve, through one session on each.

import { createHash } from 'node:crypto';
import { type ClientReach, serverReach } from '../../../clients/zookeeper/access.js';
import { listChildren, readStat, readValueWithStat, syncServer } from '../../../clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../clients/zookeeper/connection.js';
import { hasCode, ZooKeeperError } from '../../../clients/zookeeper/error.js';
import type { Address } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { pause } from '../../../remote/pause.js';
import { counterOf } from '../../storage/disk/transaction-chain.js';
import type { ServedTrees } from './compare-served-trees.js';
import type { ZnodeReading } from './znode-differences.js';

/** A server holds each answer in its heap until it is sent. Longer values are compared by zxid, time and length. */
const longestValueBytes = 16 * 1024;
/** A follower that is further behind than `syncLimit`, usually 10 s, leaves its leader. */
const catchUpLimitMs = 10_000;
const catchUpPollMs = 10;

/** Rejects with a `ZooKeeperError`. */
export function withServedTrees<Result>(
  ports: { readonly reach: ClientReach; readonly signal: AbortSignal },
  members: readonly Address[],
  work: (trees: ServedTrees) => Promise<Result>,
): Promise<Result> {
  const { reach, signal } = ports;
  const connect = (connections: ReadonlyMap<Address, Connection>): Promise<Result> => {
    const member = members.find((one) => !connections.has(one));
    if (member === undefined) return work(treesOver(connections, signal));
    return withConnection({ ...serverReach(reach, member), signal }, (connection) =>
      connect(new Map([...connections, [member, connection]])),
    );
  };
  return connect(new Map());
}

function treesOver(connections: ReadonlyMap<Address, Connection>, signal: AbortSignal): ServedTrees {
  const connectionTo = (member: Address): Connection => {
    const connection = connections.get(member);
    invariant(connection !== undefined, `${member} has a session`);
    return connection;
  };
  return {
    members: [...connections.keys()],
    read: (member, path) => readZnode(connectionTo(member), path),
    childrenOf: (member, path) =>
      listChildren(connectionTo(member), path).then(
        ({ value }) => value,
        (error: unknown) => (refusalIn(error) === 'absent' ? [] : 'denied'),
      ),
    catchUp: () => catchUp([...connections.values()], signal),
  };
}

/** Throws each other error again. */
function refusalIn(error: unknown): 'absent' | 'denied' {
  if (hasCode(error, 'NONODE')) return 'absent';
  if (hasCode(error, 'NOAUTH')) return 'denied';
  throw error;
}

async function readZnode(connection: Connection, path: string): Promise<ZnodeReading> {
  const known = await readStat(connection, path).then(({ value }) => value, refusalIn);
  if (typeof known === 'string') return known;
  if (known.bytes > longestValueBytes) return { ...known, checksum: null, isDenied: false };
  const whole = await readValueWithStat(connection, path).then(({ value }) => value, refusalIn);
  if (whole === 'absent') return whole;
  if (whole === 'denied') return { ...known, checksum: null, isDenied: true };
  const { data, stat } = whole;
  const checksum =
    data.length > longestValueBytes ? null : createHash('sha256').update(data).digest('base64');
  return { ...stat, checksum, isDenied: false };
}

/** `sync` alone is not enough: a leader answers it at once, and can apply a transaction later than a follower. */
async function catchUp(connections: readonly Connection[], signal: AbortSignal): Promise<void> {
  // A leader without a transaction in its epoch reports the counter 0, which no follower reaches.
  const newest = connections
    .map(({ session }) => session.lastZxidSeen)
    .reduce((most, zxid) => (zxid > most && counterOf(zxid) > 0n ? zxid : most), 0n);
  const untilMs = performance.now() + catchUpLimitMs;
  await Promise.all(
    connections.map(async (connection) => {
      while ((await syncServer(connection)).zxid < newest) {
        if (performance.now() > untilMs)
          throw new ZooKeeperError(
            'OPERATIONTIMEOUT',
            `${connection.address} stays behind the other members`,
          );
        await pause(catchUpPollMs, signal);
      }
    }),
  );
}
