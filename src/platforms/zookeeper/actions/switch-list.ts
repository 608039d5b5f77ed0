import type { SwitchListAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { listObservers } from './list-observers.js';
import { editedFiles, prepareFiles } from './prepare-files.js';
import { type ActionTarget, runAndCheckList } from './run-script.js';

const switchListFile = shellFile(new URL('../shell/switch-list.sh', import.meta.url));

/** Writes a server list, and restarts or starts the server with it. */
export async function switchList(target: ActionTarget, action: SwitchListAction): Promise<Outcome> {
  const trouble = await listObservers(target.hosts, action);
  if (trouble !== null) return trouble;
  const prepared = await prepareFiles(target, action, editedFiles(target, action));
  if (prepared.kind !== 'files') return prepared;
  const newFiles = { ...prepared, stamp: '' };
  const { isInUse, successors } = action;
  return runAndCheckList(target, switchListFile({}), { newFiles, isInUse, successors });
}
