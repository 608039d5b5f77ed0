import type { JoinAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { firstStartFiles, ownershipLike, prepareFiles } from './prepare-files.js';
import { type ActionTarget, runScript } from './run-script.js';

const joinFile = shellFile(new URL('../shell/join.sh', import.meta.url), ['leftovers']);

/**
 * Starts a server that is not on the ensemble's list yet. If it keeps its data, it keeps its settings too.
 */
export async function joinServer(target: ActionTarget, action: JoinAction): Promise<Outcome> {
  const { ensemble, stamp, leftovers } = action;
  const prepared = await prepareFiles(target, action, firstStartFiles(target, action, leftovers === 'keep'));
  if (prepared.kind !== 'files') return prepared;
  return runScript(target, joinFile({ leftovers }), {
    newFiles: { ...prepared, stamp },
    ownership: await ownershipLike(target, ensemble),
  });
}
