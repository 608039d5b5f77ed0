// Cleans up after restores that will not finish.

import { ZooKeeperError } from '../../clients/zookeeper/error.js';
import { spell } from '../../engine/contract/next-command.js';
import { listRuns, type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import { hasEnded } from '../../engine/lifecycle/abandon.js';
import { addressesIn } from '../../model/ensemble.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { loadWrites, RestoreFileError, restoreFiles } from '../../servers/restore/restore-files.js';
import { hasLeftovers, removeLeftovers, removeUnbegun } from '../../servers/restore/restore-leftovers.js';
import type { OperationContext } from '../operate.js';
import { notAsExpected } from '../problem.js';

export function unbegunWords(run: string): string {
  return `The restore ${run} had not begun, and has written no znode. Its folder is removed.`;
}

/** Does nothing for another kind of run. Throws with the command to repeat if no quorum serves. */
export async function cleanAfterRestore(
  { signal, say }: OperationContext,
  { reach, ensemble }: LiveCluster,
  folder: RunFolder,
): Promise<void> {
  if (!hasLeftovers(folder.path)) return;
  const writes = await loadWrites(restoreFiles(folder.path).writes).catch((error: unknown) => {
    if (!(error instanceof RestoreFileError)) throw error;
    say(
      `${error.message}. So restored znodes can keep an access list entry for the login succession-restore.`,
    );
    return null;
  });
  try {
    await removeLeftovers({ reach, members: addressesIn(ensemble), signal }, folder, writes);
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    throw notAsExpected(
      `Run ${folder.run} has ended, but its login can still be in access lists, and ${folder.path} has values of znodes: ${error.message}`,
      `  When a quorum serves, repeat: ${spell({ kind: 'abandon', run: folder.run })}`,
    );
  }
  say(
    `The restore’s copy of the values is removed${writes?.key ? ', and so is its login in access lists' : ''}.`,
  );
}

/** Removes the folders of restores that never began, and names those that have ended without their clean-up. */
export async function sweepRestores({ home, say }: OperationContext): Promise<void> {
  for (const run of await listRuns(home)) {
    const folder = runFolder(home, run);
    if (await removeUnbegun(folder)) say(unbegunWords(run));
    else if (hasLeftovers(folder.path) && (await hasEnded(home, run)))
      say(
        `The ended restore ${run} has left values of znodes in its folder. Remove them: ${spell({ kind: 'abandon', run })}`,
      );
  }
}
