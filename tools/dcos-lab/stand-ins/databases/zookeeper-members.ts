// The members of CockroachDB's stand-in, stored in ZooKeeper. The original stores them in its own data.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  createNode,
  deleteNode,
  listChildren,
  makeNode,
  readNode,
  statNode,
} from '../../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../../src/clients/zookeeper/connection.js';
import { hasCode } from '../../../../src/clients/zookeeper/error.js';
import { numberOf, parseRecord, textOf, textsOf } from '../web/json.js';

/** Its node `nodes` is as in DC/OS: a JSON list of addresses that never shrinks. */
const root = '/cockroach';

/** An id is never used twice: a host with a new disk is a new member. */
export interface DatabaseMember {
  readonly id: number;
  readonly address: string;
  readonly joinedAtMs: number;
  readonly state: 'live' | 'dead';
  /** A decommissioned member stays in the list. */
  readonly membership: 'member' | 'left';
}

/** Runs `work` with a session at the ZooKeeper of this master. */
export function withZooKeeper<T>(work: (connection: Connection) => Promise<T>): Promise<T> {
  return withConnection({ address: '127.0.0.1', port: 2181 }, work);
}

/** Sorted by id. */
export async function readMembers(connection: Connection): Promise<readonly DatabaseMember[]> {
  const ids = (await childrenOf(connection, `${root}/lab`)).map(Number).sort((a, b) => a - b);
  return Promise.all(
    ids.map(async (id) => {
      const path = `${root}/lab/${id}`;
      const record = parseRecord((await readNode(connection, path)).value.toString('utf8'));
      const marks = await childrenOf(connection, path);
      return {
        id,
        address: textOf(record, 'address'),
        joinedAtMs: numberOf(record, 'joinedAtMs', 0),
        state: marks.includes('live') ? 'live' : 'dead',
        membership: marks.includes('left') ? 'left' : 'member',
      };
    }),
  );
}

export async function markLeft(connection: Connection, id: number): Promise<void> {
  await makeNode(connection, `${root}/lab/${id}/left`);
}

export interface MemberSelf {
  readonly address: string;
  readonly idFile: string;
}

/** Joins, or returns with the id on the disk. Returns the id. The member is alive while the session is. */
export async function joinMembers(connection: Connection, self: MemberSelf): Promise<number> {
  const id = rememberedId(self.idFile) ?? (await addMember(connection, self));
  try {
    await createNode(connection, `${root}/lab/${id}/live`, Buffer.alloc(0), 'ephemeral');
  } catch (error) {
    // The session of a killed process ends soon. Then systemd restarts this unit.
    throw hasCode(error, 'NODEEXISTS') ? new Error('an earlier session has not ended yet') : error;
  }
  return id;
}

/** Creates a member and stores its id on the disk. */
async function addMember(connection: Connection, { address, idFile }: MemberSelf): Promise<number> {
  await makeNode(connection, `${root}/lab`);
  const id = await newId(connection, address);
  mkdirSync(dirname(idFile), { recursive: true });
  writeFileSync(idFile, `${id}\n`);
  return id;
}

async function listedAddresses(connection: Connection): Promise<readonly string[]> {
  const path = `${root}/nodes`;
  return (await statNode(connection, path)) === null ? [] : listed(connection, path);
}

/**
 * Adds the address to `nodes`, like `packages/cockroach/extra/register.py`. A concurrent change can undo it, so repeat
 * it.
 */
export async function keepListed(connection: Connection, address: string): Promise<void> {
  const path = `${root}/nodes`;
  const known = await listedAddresses(connection);
  if (known.includes(address)) return;
  const text = JSON.stringify({ nodes: [...known, address] });
  try {
    if (known.length > 0) await deleteNode(connection, path);
    await createNode(connection, path, Buffer.from(text), 'persistent');
  } catch (error) {
    if (!hasCode(error, 'NODEEXISTS') && !hasCode(error, 'NONODE')) throw error;
  }
}

async function listed(connection: Connection, path: string): Promise<readonly string[]> {
  return textsOf(parseRecord((await readNode(connection, path)).value.toString('utf8'))['nodes']);
}

async function newId(connection: Connection, address: string): Promise<number> {
  for (;;) {
    const ids = (await childrenOf(connection, `${root}/lab`)).map(Number);
    const id = Math.max(0, ...ids) + 1;
    const record = JSON.stringify({ address, joinedAtMs: Date.now() });
    try {
      await createNode(connection, `${root}/lab/${id}`, Buffer.from(record), 'persistent');
      return id;
    } catch (error) {
      if (!hasCode(error, 'NODEEXISTS')) throw error;
    }
  }
}

function rememberedId(file: string): number | undefined {
  try {
    return Number(readFileSync(file, 'utf8').trim());
  } catch {
    return undefined;
  }
}

async function childrenOf(connection: Connection, path: string): Promise<readonly string[]> {
  try {
    return (await listChildren(connection, path)).value;
  } catch (error) {
    if (hasCode(error, 'NONODE')) return [];
    throw error;
  }
}
