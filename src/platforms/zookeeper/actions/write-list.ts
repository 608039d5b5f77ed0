import type { WriteListAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { listObservers } from './list-observers.js';
import { editedFiles, prepareFiles } from './prepare-files.js';
import { type ActionTarget, runAndCheckList } from './run-script.js';

const writeListFile = shellFile(new URL('../shell/write-list.sh', import.meta.url));

/** Writes a server list, and leaves the process as it is. */
export async function writeList(target: ActionTarget, action: WriteListAction): Promise<Outcome> {
  const trouble = await listObservers(target.hosts, action);
  if (trouble !== null) return trouble;
  const prepared = await prepareFiles(target, action, editedFiles(target, action));
  if (prepared.kind !== 'files') return prepared;
  return runAndCheckList(target, writeListFile({}), { newFiles: { ...prepared, stamp: '' } });
}
