import { shellFile, type ShellPart } from '../../remote/shell-file.js';

const giveWayFile = shellFile(new URL('./shell/give-way.sh', import.meta.url));

/** Less is read in a moment. At a low priority, a busy host would make seconds of that. */
const heavyBytes = 32 * 1024 ** 2;

/** The start of a script that reads or copies so many bytes beside a server. Not for the shell that `onlyReads` shares. */
export function givingWay(bytes: number): ShellPart {
  return bytes < heavyBytes ? [] : [giveWayFile({}), 'give_way'];
}
