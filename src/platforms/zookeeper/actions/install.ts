import type { InstallAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { firstStartFiles, ownershipLike, prepareFiles } from './prepare-files.js';
import { type ActionTarget, runAndCheckList } from './run-script.js';

const installFile = shellFile(new URL('../shell/install.sh', import.meta.url), ['leftovers']);

/** Starts a new or rebuilt server with its id and the new server list. */
export async function installServer(target: ActionTarget, action: InstallAction): Promise<Outcome> {
  const { ensemble, stamp, leftovers } = action;
  const prepared = await prepareFiles(target, action, firstStartFiles(target, action, false));
  if (prepared.kind !== 'files') return prepared;
  return runAndCheckList(target, installFile({ leftovers }), {
    newFiles: { ...prepared, stamp },
    ownership: await ownershipLike(target, ensemble),
  });
}
