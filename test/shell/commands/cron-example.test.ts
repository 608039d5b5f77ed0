// Runs the manual's backup from cron as cron does: with dash, an almost empty environment, and only up to the first `%`.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const page = readFileSync(new URL('../../../docs/how-to/back-up-and-restore.md', import.meta.url), 'utf8');

test.each([0, 5])('the job has the exit status %i of backup', (status) => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-cron-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const here = (text = ''): string => text.replaceAll(/\/usr\/local\/bin|\/etc\/succession/g, folder);
  const programs = {
    'zk-backup': here(/```bash\n(#![^`]*)```/.exec(page)?.[1]),
    succession: `#!/bin/sh\nprintf archive; exit ${status}\n`,
    age: '#!/bin/sh\ncat\n',
    aws: '#!/bin/sh\necho "$4 $(cat)"\n',
  };
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(folder, name), text, { mode: 0o755 });

  const command = here(/^0 3 \* \* \* ([^%\n]*)/m.exec(page)?.[1]);
  const end = spawnSync('dash', ['-c', command], { env: { PATH: '/usr/bin:/bin' }, encoding: 'utf8' });

  expect(end.stdout).toMatch(/^s3:\/\/backups\/zk-\d{4}-\d\d-\d\d\.tar\.gz\.age archive\n$/);
  expect(end.status).toBe(status);
});
