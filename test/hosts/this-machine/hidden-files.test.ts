// Root reads every file, so the shell runs as `nobody`.

import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test.runIf(process.getuid?.() === 0)(
  "an environment file is reported if our account can't read it, or can't look for it",
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'succession-hidden-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    chmodSync(folder, 0o755);
    mkdirSync(join(folder, 'closed'), { mode: 0o700 });
    writeFileSync(join(folder, 'secret'), '', { mode: 0o600 });
    writeFileSync(join(folder, 'open'), '');
    const facts = ['open', 'absent', 'sec*', 'closed/any'].map(
      (name) => `EnvironmentFiles=${folder}/${name} (ignore_errors=yes)`,
    );
    const library = readFileSync(
      join(import.meta.dirname, '../../../src/servers/member/shell/environment-file.sh'),
      'utf8',
    );
    const script = `unit_facts=$1\n${library}\nhidden_environment_files`;
    const printed = execFileSync('sh', ['-uc', script, 'sh', facts.join('\n')], {
      uid: 65_534,
      gid: 65_534,
      cwd: '/',
      encoding: 'utf8',
    });
    expect(printed).toBe(`${folder}/secret\n${folder}/closed/any\n`);
  },
);
