// Writes the transactions of a restore, each exactly once.
//
// Each one also sets the znode /succession/restore, with a check of its version. So that version counts the written
// transactions. A resumed run continues there, and does not bring back an item that a consumer has taken since. And
// after a refused transaction, the servers also refuse those that were sent behind it.

import { type ClientReach, ownNode } from '../../clients/zookeeper/access.js';
import { readVersion, syncServer } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { ZooKeeperError } from '../../clients/zookeeper/error.js';
import { type MultiEnd, type MultiPart, multiPartBytes, writeAtOnce } from '../../clients/zookeeper/multi.js';
import type { ClientWrite } from '../../planner/restore/restore.js';
import { changeAcls } from './write-acls.js';
import type { ClientWrites } from './client-writes.js';
import { type Batch, partsOfWrite, workOfWrite } from './plan-batches.js';
import { readPresentZnode } from './read-present.js';
import type { RestoreWrites } from './restore-files.js';
import { askForEach } from './restore-session.js';
import { clientPath } from './wanted-znodes.js';
import { isSameValue } from './plan-changes.js';

export function progressNode(reach: ClientReach): string {
  return `${ownNode(reach)}/restore`;
}

/** The first part of the transaction with this index. */
export function progressPart(reach: ClientReach, run: string, batch: number): MultiPart {
  return { kind: 'set', path: progressNode(reach), value: Buffer.from(run), version: batch };
}

export interface BatchWriter {
  readonly connection: Connection;
  readonly reach: ClientReach;
  readonly run: string;
  readonly writes: RestoreWrites;
  readonly clients: ClientWrites;
  /** Resolves when `clients` is on the disk. */
  readonly saveClients: () => Promise<void>;
  readonly onWritten: (batches: number) => void;
  readonly isPaused: () => boolean;
  /** Resolves when no member is behind. */
  readonly membersKeepUp: () => Promise<void>;
}

/** The servers apply one transaction while the next ones are on their way. Other clients wait behind all of them. */
const inFlight = { leastBatches: 2, mostBatches: 32, mostBytes: 64 * 1024 };

/** Rejects with a `ZooKeeperError`. */
export async function writeBatches(writer: BatchWriter): Promise<'done' | 'paused'> {
  const { writes, clients } = writer;
  let next = await writtenBatches(writer);
  // A znode that was deleted and created again can have the same version.
  const sets = writes.batches
    .flatMap((_, batch) => (batch < next ? [] : clients.remaining(batch)))
    .filter(
      (write, index) =>
        write.kind === 'set' && (index === 0 || workOfWrite(writes.work, write).present !== null),
    );
  await noteClientWrites(writer, next, await findClientWrites(writer, sets));
  if (next === 0) await noteClientWrites(writer, next, await changeAcls(writer, 'first'));
  for (; next < writes.batches.length; next = await writtenBatches(writer)) {
    if (writer.isPaused()) return 'paused';
    const refusal = await writeUntilRefused(writer, next);
    if (refusal === null || refusal.index === 0) continue;
    const { batch, index, code } = refusal;
    const sent = clients.remaining(batch);
    const write = sent.flatMap((one) => partsOfWrite(one, workOfWrite(writes.work, one)).map(() => one))[
      index - 1
    ];
    const cause = write === undefined ? null : clients.behind(write, code);
    if (cause === null)
      throw new ZooKeeperError(
        code,
        `${write ? clientPath(workOfWrite(writes.work, write).path) : 'multi'}: ${code}`,
      );
    await noteClientWrites(writer, batch, [cause, ...(await findClientWrites(writer, sent))]);
  }
  await noteClientWrites(writer, next, await changeAcls(writer, 'last'));
  return 'done';
}

async function writtenBatches({ connection, reach, run }: BatchWriter): Promise<number> {
  await syncServer(connection);
  const { data, version } = (await readVersion(connection, progressNode(reach))).value;
  if (data.toString() !== run)
    throw new ZooKeeperError('NONODE', `${progressNode(reach)} belongs to another run`);
  return version;
}

/** Null: all are written, or the operator has asked for a pause. */
async function writeUntilRefused(
  { connection, reach, run, writes, clients, onWritten, isPaused, membersKeepUp }: BatchWriter,
  first: number,
): Promise<(Extract<MultiEnd, { readonly kind: 'refused' }> & { readonly batch: number }) | null> {
  const flying: { readonly sent: Promise<MultiEnd>; readonly bytes: number }[] = [];
  const hasRoom = (): boolean =>
    flying.length < inFlight.leastBatches ||
    (flying.length < inFlight.mostBatches &&
      flying.reduce((sum, { bytes }) => sum + bytes, 0) < inFlight.mostBytes);
  for (let [batch, next] = [first, first]; ; batch += 1) {
    await membersKeepUp();
    for (; next < writes.batches.length && hasRoom() && !isPaused(); next += 1) {
      const parts = clients
        .remaining(next)
        .flatMap((write) => partsOfWrite(write, workOfWrite(writes.work, write)));
      const sent = writeAtOnce(connection, [progressPart(reach, run, next), ...parts]);
      // After a refusal or a lost connection, nobody waits for the later ones.
      sent.catch(() => undefined);
      flying.push({ sent, bytes: parts.reduce((sum, part) => sum + multiPartBytes(part), 0) });
    }
    const end = await flying.shift()?.sent;
    if (end === undefined) return null;
    if (end.kind === 'done') onWritten(batch + 1);
    else if (end.index === 0 && end.code !== 'BADVERSION')
      throw new ZooKeeperError(end.code, `${progressNode(reach)}: ${end.code}`);
    else {
      await Promise.all(flying.map(({ sent }) => sent));
      return { ...end, batch };
    }
  }
}

/**
 * Looks at each znode that is still to be begun, and at the one that an earlier transaction has begun. A refusal names
 * only one, and a client can have written thousands.
 */
async function findClientWrites(
  { connection, writes }: BatchWriter,
  pending: Batch,
): Promise<readonly ClientWrite[]> {
  const found = await askForEach(pending, async (write): Promise<readonly ClientWrite[]> => {
    const { path, present, value } = workOfWrite(writes.work, write);
    const isBegun = write.kind === 'set' && write.version !== present?.version;
    if (write.kind === 'count' || (isBegun && write !== pending[0])) return [];
    const now = await readPresentZnode(connection, path);
    if (write.kind === 'create') return now === null ? [] : [{ kind: 'created', path }];
    if (now === null) return [{ kind: 'deleted', path }];
    const isUntouched = isBegun
      ? now.kind === 'unread' || isSameValue(now.value, value)
      : now.kind === 'read' && now.mzxid === present?.mzxid;
    return isUntouched ? [] : [{ kind: 'changed', path: clientPath(path) }];
  });
  return found.flat();
}

async function noteClientWrites(
  writer: BatchWriter,
  batch: number,
  found: readonly ClientWrite[],
): Promise<void> {
  // A transaction of an earlier connection can have arrived late. Then the writes were our own.
  if (found.length === 0 || (await writtenBatches(writer)) !== batch) return;
  for (const one of found) writer.clients.add({ ...one, batch });
  await writer.saveClients();
}
