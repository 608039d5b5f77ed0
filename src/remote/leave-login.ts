import { shellFile, type ShellPart } from './shell-file.js';

const leaveLoginFile = shellFile(new URL('./shell/leave-login.sh', import.meta.url));

/** leave-login.sh. Each transport runs it before a command. */
export const leaveLogin: ShellPart = leaveLoginFile({});
