// Boot ids: the kernel makes a new one at each boot.

import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { shellFile, type ShellPart } from '../../remote/shell-file.js';
import { printed } from '../hosts/run-script.js';

const bootFile = shellFile(new URL('./shell/boot.sh', import.meta.url));

/** boot.sh. It needs output.sh and login.sh before it. */
export const rebootLibrary: ShellPart = bootFile({});

/** A boot id that a script has printed. */
export const printedBootId = printed.text.pipe(z.string().regex(/^[0-9a-f-]{32,36}$/));

/** The boot id of the machine that runs Succession. Null on macOS, which has none and is never a member. */
export async function ownBootId(): Promise<string | null> {
  try {
    return (await readFile('/proc/sys/kernel/random/boot_id', 'utf8')).trim();
  } catch {
    return null;
  }
}
