// What shows that a host has booted, and with which disks. The kernel makes a new boot id at each boot.

import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import { printed } from '../../host/run-script.js';

const diskMarksFile = shellFile(new URL('./shell/disk-marks.sh', import.meta.url));
const bootFile = shellFile(new URL('./shell/boot.sh', import.meta.url));

/** boot.sh. It needs output.sh and login.sh before it. */
export const rebootLibrary: ShellPart = bootFile({});

/** disk-marks.sh: notices a disk that the boot has not mounted. It needs output.sh before it. */
export const diskMarksLibrary: ShellPart = diskMarksFile({});

export const printedBootId = printed.text.pipe(z.string().regex(/^[0-9a-f-]{32,36}$/));

/** The boot id of the machine that runs Succession. Null on macOS, which has none and is never a member. */
export async function ownBootId(): Promise<string | null> {
  try {
    return (await readFile('/proc/sys/kernel/random/boot_id', 'utf8')).trim();
  } catch {
    return null;
  }
}
