// Each machine has its own control group, in each hierarchy that systemd or a container engine needs.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Address } from '../../../src/model/ensemble.js';

const mount = '/sys/fs/cgroup';

/** With version 1 of control groups there are two hierarchies: `systemd` and `unified`. */
function labGroups(directory: string): readonly string[] {
  const lab = `succession-lab-${createHash('sha256').update(directory).digest('hex').slice(0, 12)}`;
  const mixed = ['systemd', 'unified'].filter((name) => existsSync(join(mount, name)));
  return [...(mixed.length > 0 ? mixed : ['']), ...engineGroups()].map((name) => join(mount, name, lab));
}

/** With version 1, runc also needs these two. The lab stays below the groups of this process, which can have limits. */
function engineGroups(): readonly string[] {
  const own = readFileSync('/proc/self/cgroup', 'utf8').matchAll(/^\d+:(devices|freezer):(.*)$/gm);
  return [...own]
    .map(([, name = '', path = '']) => join(name, path))
    .filter((path) => existsSync(join(mount, path)));
}

/** They can be missing. Two containers in one group would mix up their processes. */
export function controlGroups(directory: string, address: Address): readonly string[] {
  return labGroups(directory).map((group) => join(group, address));
}

/** Removes the groups of a lab. Waits up to 2 s for its last processes to end. */
export async function clearLabGroups(directory: string): Promise<void> {
  const groups = labGroups(directory);
  for (let tries = 1; tries <= 40 && groups.some((group) => existsSync(group)); tries += 1) {
    if (tries > 1) await new Promise((wake) => setTimeout(wake, 50));
    clearControlGroups(groups);
  }
}

/** Removes groups and their subgroups, except those with processes. */
export function clearControlGroups(groups: readonly string[]): void {
  for (const group of groups) remove(group);
}

function remove(group: string): void {
  if (!existsSync(group)) return;
  const inner = readdirSync(group, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  for (const { name } of inner) remove(join(group, name));
  try {
    rmdirSync(group);
  } catch {
    // A process uses it.
  }
}
