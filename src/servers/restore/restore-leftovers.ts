// Removes what a restore keeps only while it is unfinished: its key in access lists, its count, and its copy of the values.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { deleteNode, readVersion } from '../../clients/zookeeper/client.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { readJournal } from '../../engine/journal/read-journal.js';
import { readMark, type RunFolder } from '../../engine/journal/run-folder.js';
import { isWorkedOn } from '../../engine/lock/process-lock.js';
import { restoreFiles, type RestoreWrites } from './restore-files.js';
import { type ServingEnsemble, throughAnyMember } from './restore-session.js';
import { removeKey } from './write-acls.js';
import { progressNode } from './write-batches.js';

function passingFiles(folder: string): readonly string[] {
  const { writes, clientWrites, overwritten } = restoreFiles(folder);
  // The file with the key goes last.
  return [`${overwritten}.new`, `${clientWrites}.new`, clientWrites, `${writes}.new`, writes];
}

export function hasLeftovers(folder: string): boolean {
  return passingFiles(folder).some((file) => existsSync(file));
}

/** `writes`: null if the key is removed already. Rejects with a `ZooKeeperError`, and then keeps the files. */
export async function removeLeftovers(
  ensemble: ServingEnsemble,
  { run, path }: Pick<RunFolder, 'run' | 'path'>,
  writes: RestoreWrites | null,
): Promise<void> {
  const node = progressNode(ensemble.reach);
  await throughAnyMember(ensemble, writes?.key?.login ?? null, async (connection) => {
    if (writes !== null) await removeKey(connection, writes);
    try {
      if ((await readVersion(connection, node)).value.data.toString() === run)
        await deleteNode(connection, node);
    } catch (error) {
      if (!hasCode(error, 'NONODE')) throw error;
    }
  });
  for (const file of passingFiles(path)) await rm(file, { force: true });
}

/** Removes the folder of a restore whose process has died before its journal began, and returns whether it did. */
export async function removeUnbegun(folder: RunFolder): Promise<boolean> {
  if (!hasLeftovers(folder.path) || (await isWorkedOn(folder.path))) return false;
  // A run with this mark has had the cluster's lock. Its folder can have the only copy of overwritten values.
  if ((await readMark(folder)) !== 'none') return false;
  const journal = await readJournal(folder.journal);
  if (journal.kind === 'damaged' || (journal.kind === 'read' && journal.records.length > 0)) return false;
  await rm(folder.path, { recursive: true, force: true });
  return true;
}
