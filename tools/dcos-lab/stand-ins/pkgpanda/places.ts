// The folders of pkgpanda on a node.

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

/** `manages`: whether it controls systemd. */
export interface Places {
  /** `/opt/mesosphere` */
  readonly root: string;
  /** `/etc/mesosphere` */
  readonly config: string;
  /** `/etc/systemd/system` */
  readonly systemd: string;
  readonly manages: 'systemd' | 'nothing';
}

/** Python finds the modules of pkgpanda only through `PYTHONPATH`, which the environment of DC/OS sets to this folder. */
export const pythonPath = '/opt/mesosphere/lib/python3/site-packages';

/** pkgpanda prints this message in one line on standard error, and ends with 1. */
export class PkgpandaError extends Error {}

const folders = ['bin', 'etc', 'include', 'lib'] as const;

/** The folders that an activation swaps: `.new` before, `.old` after. Packages are merged into them first. */
export function mergedFolders(places: Places): readonly string[] {
  return [...folders.map((name) => join(places.root, name)), wantsFolder(places)];
}

export function swappedNames(places: Places): readonly string[] {
  const files = ['environment', 'environment.export', 'active'].map((name) => join(places.root, name));
  return [...mergedFolders(places), ...files];
}

/** `dcos.target.wants`: its entries are the units of DC/OS on this node. */
export function wantsFolder(places: Places): string {
  return join(places.systemd, 'dcos.target.wants');
}

export function packageFolder(places: Places, id: string): string {
  return join(places.root, 'packages', id);
}

/** The name of `name--version`. Throws for another format. */
export function packageName(id: string): string {
  const found = /^([a-zA-Z0-9@._+][a-zA-Z0-9@._+-]*?)--([a-zA-Z0-9@._+:-]+)$/.exec(id);
  if (found?.[1] === undefined) throw new PkgpandaError(`Validation Error: Invalid package id ${id}`);
  return found[1];
}

/** A node has at most one role. */
export function rolesOf(places: Places): readonly string[] {
  const roles = namesIn(join(places.config, 'roles'));
  if (roles.length > 1) {
    throw new PkgpandaError(`ERROR: Only 0 or 1 roles are allowed for a host. Got: ${roles.join(', ')}.`);
  }
  return roles;
}

/** Sorted. Empty without the folder. */
export function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .map((name) => basename(name))
      .sort();
  } catch {
    return [];
  }
}
