// Copies what a restore will write into the folder of its run.

import { mkdir, rm } from 'node:fs/promises';
import { lockFolder } from '../../engine/lock/process-lock.js';
import { restoreFiles, saveClientWrites, saveOverwritten, saveWrites } from './restore-files.js';
import { progressOf } from './restore-session.js';
import type { ReadyRestore } from './survey-restore.js';

/** Call it before the journal begins. From then on, the run does not need its source. It leaves all files, or no folder. */
export async function saveRestore(
  folder: string,
  { writes, overwritten }: ReadyRestore,
  say: (text: string) => void,
): Promise<void> {
  const files = restoreFiles(folder);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // Without it, another restore would take the folder for that of a killed process.
  const lock = await lockFolder(folder);
  try {
    await saveWrites(
      files.writes,
      writes,
      progressOf(say, (count) => `saved ${count} writes in the folder of the run`),
    );
    await saveClientWrites(files.clientWrites, []);
    if (overwritten.length > 0) await saveOverwritten(files.overwritten, overwritten);
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  } finally {
    if (lock.kind === 'locked') await lock.release();
  }
}
