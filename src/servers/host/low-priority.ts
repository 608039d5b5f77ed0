import { shellFile, type ShellPart } from '../../remote/shell-file.js';

const giveWayFile = shellFile(new URL('./shell/low-priority.sh', import.meta.url));

/** Smaller files keep the usual priority: at a low one, a busy host would need seconds for a short read. */
const heavyBytes = 32 * 1024 ** 2;

/** The start of a script that reads or copies so many bytes beside a server. Not for the shell that `onlyReads` shares. */
export function atLowPriority(bytes: number): ShellPart {
  return bytes < heavyBytes ? [] : [giveWayFile({}), 'give_way'];
}
