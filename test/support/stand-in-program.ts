import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Until the test ends, this shell script takes the place of the program `name`. Returns the path of the script. */
export function standInProgram(name: string, script: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'succession-stand-in-'));
  const path = process.env['PATH'] ?? '';
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  process.env['PATH'] = [folder, path].join(delimiter);
  onTestFinished(() => {
    process.env['PATH'] = path;
    rmSync(folder, { recursive: true });
  });
  return join(folder, name);
}
