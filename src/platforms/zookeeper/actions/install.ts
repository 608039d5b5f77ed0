import type { InstallAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { firstStartFiles, ownershipLike, prepareFiles } from './prepare-files.js';
import { type ActionTarget, type NewFiles, runAndCheckList } from './run-script.js';

const installFile = shellFile(new URL('../shell/install.sh', import.meta.url), ['leftovers']);

/** Starts a new or rebuilt server with its id and the new server list. */
export async function installServer(target: ActionTarget, action: InstallAction): Promise<Outcome> {
  const prepared = await prepareFiles(target, action, firstStartFiles(target, action, false));
  return prepared.kind === 'files' ? runInstall(target, action, prepared) : prepared;
}

/** Starts the server with these files and this id. */
export async function runInstall(
  target: ActionTarget,
  { ensemble, stamp, leftovers }: Omit<InstallAction, 'kind'>,
  prepared: Omit<NewFiles, 'stamp'>,
): Promise<Outcome> {
  return runAndCheckList(target, installFile({ leftovers }), {
    newFiles: { ...prepared, stamp },
    ownership: await ownershipLike(target, ensemble),
  });
}
