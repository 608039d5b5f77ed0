// Where a second operator can work on the run of the first one.

import { cpSync, mkdirSync, mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bastion, type Hosts, otherMachine } from '../rig/hosts.js';
import type { Workplace } from '../rig/operator.js';

/** `folder`: how the state folder relates to that of the first operator. A mount on another machine is like NFS. */
export const places = {
  'a copied folder': { machine: bastion, folder: 'copy' },
  'a second mount': { machine: bastion, folder: 'mount' },
  'another machine with a copied folder': { machine: otherMachine, folder: 'copy' },
  'another machine with a second mount': { machine: otherMachine, folder: 'mount' },
  'another machine with an empty folder': { machine: otherMachine, folder: 'empty' },
} as const;

/** Files that vanish while they are copied. */
const temporary = /\.new$|\/\.write-test/;

/** The name of a place. */
export type Place = keyof typeof places;

/** Copies the state folder `first` now, if the place has a copy. Another machine has its own name, network and process ids. */
export function workplaceAt(hosts: Hosts, place: Place, first: string): Workplace {
  const { machine, folder } = places[place];
  const home = mkdtempSync(join(dirname(first), 'second-'));
  if (folder === 'copy') cpSync(first, home, { recursive: true, filter: (path) => !temporary.test(path) });
  else mkdirSync(join(home, 'runs'));
  const isOther = machine === otherMachine;
  const script = [
    ...(isOther ? ['hostname other'] : []),
    ...(folder === 'mount' ? ['mount --bind "$0" "$SUCCESSION_HOME"'] : []),
    'exec "$@"',
  ];
  const namespaces = ['--mount', ...(isOther ? ['--uts', '--pid', '--kill-child', '--mount-proc'] : [])];
  return {
    home,
    machine: [...hosts.enter(machine), 'unshare', ...namespaces, 'sh', '-ec', script.join('; '), first],
  };
}
