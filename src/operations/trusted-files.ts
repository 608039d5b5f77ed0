// A cluster file has commands, which run as the operator and as root on the hosts. So another account must
// not be able to plant one.

import { lstatSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { RunFolder } from '../engine/journal/run-folder.js';
import { badInput } from './problem.js';

/**
 * Why another account can change this file or folder; null: none can, or it does not exist. A group that can
 * write counts as trusted.
 */
export function foreignAccess(path: string): string | null {
  const options = { throwIfNoEntry: false } as const;
  const [link, target] = [lstatSync(path, options), statSync(path, options)];
  if (link === undefined || target === undefined) return null;
  const trusted = [0, process.getuid?.(), Number(process.env['SUDO_UID'])];
  const foreign = [link.uid, target.uid].find((uid) => !trusted.includes(uid));
  if (foreign !== undefined) return `${path} belongs to the user ${foreign}`;
  // In a folder such as /tmp, only the owner of an entry can replace it.
  const isSticky = target.isDirectory() && (target.mode & 0o1000) !== 0;
  return (target.mode & 0o002) === 0 || isSticky ? null : `all users can write ${path}`;
}

/** Throws bad input when another account can change one of these files or folders of runs. */
export function refuseForeign(...paths: readonly string[]): void {
  for (const path of paths) {
    const reason = foreignAccess(path);
    if (reason !== null)
      throw badInput(
        `Another user can change the commands of a run: ${reason}.`,
        '  Work as its owner, or correct it with chown or `chmod o-w`, or name another folder with --home.',
      );
  }
}

/** The cluster file of a run. Throws bad input when another account can have written it. */
export function clusterFileOfRun({ path, cluster }: RunFolder): string {
  refuseForeign(dirname(dirname(path)), dirname(path), path, cluster);
  return cluster;
}
