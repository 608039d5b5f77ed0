import { shellFile, type ShellPart } from '../../remote/shell-file.js';
import { backupsLibrary } from '../disk/backups.js';

const setAsideFile = shellFile(new URL('./shell/set-aside.sh', import.meta.url));

/** `keep_disk` and `empty_disk`. Needs `serverLibrary` before it. */
export const setAsideLibrary: ShellPart = [backupsLibrary, setAsideFile({})];
