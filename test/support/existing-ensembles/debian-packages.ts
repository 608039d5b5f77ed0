// Files of Debian packages that the image of the hosts does not have.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** Where hosts see the packages. */
const there = '/opt/debian-packages';

/** A folder for the hosts with an unpacked package in each subfolder. Downloads what it lacks. */
export async function debianPackages(
  packages: readonly string[],
): Promise<{ readonly here: string; readonly there: string }> {
  const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'succession');
  const here = join(cache, 'debian-packages');
  const missing = packages.filter((name) => !existsSync(join(here, name)));
  // Also without packages: a host does not boot if a shared folder is missing.
  await mkdir(here, { recursive: true });
  if (missing.length === 0) return { here, there };
  const work = await mkdtemp(join(cache, '.debian-packages-'));
  const download = (): Promise<unknown> => execute('apt-get', ['download', ...missing], { cwd: work });
  // Without lists of packages, apt finds none.
  await download().catch(() => execute('apt-get', ['update']).then(download));
  for (const file of await readdir(work)) {
    const name = file.slice(0, file.indexOf('_'));
    await execute('dpkg-deb', ['--extract', file, name], { cwd: work });
    await rename(join(work, name), join(here, name)).catch((error: unknown) => {
      if (!existsSync(join(here, name))) throw error;
    });
  }
  await rm(work, { recursive: true });
  return { here, there };
}

/** A command that copies the files of these packages to `/` of a host. */
export function unpack(packages: readonly string[]): string {
  return `for name in ${packages.join(' ')}; do
  tar -C ${there}/$name -c . | tar -C / -x --keep-directory-symlink
done`;
}
