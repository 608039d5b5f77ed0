import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Creates a folder that only this user can enter. A socket's path has at most 103 bytes on macOS, and 107 on Linux. Our folder
 * and file add up to 24 bytes, and `ssh` adds 17 while it binds. It also expands `%`.
 */
export function privateFolder(): string {
  const usual = tmpdir();
  return mkdtempSync(join(/^[\w./-]{1,60}$/.test(usual) ? usual : '/tmp', 'succession-'));
}
