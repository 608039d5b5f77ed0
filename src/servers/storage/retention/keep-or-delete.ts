import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import { backupsLibrary } from '../copies/backup-folder.js';

const keepOrDeleteFile = shellFile(new URL('./shell/keep-or-delete.sh', import.meta.url));

/** `keep_disk` and `empty_disk`. Needs `serverLibrary` before it. */
export const keepOrDeleteLibrary: ShellPart = [backupsLibrary, keepOrDeleteFile({})];
