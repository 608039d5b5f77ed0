// A member or observer that the operator gives up in the middle of a run, and the commands that name it.

import type * as z from 'zod';
import { shellWord } from '../../model/shell-word.js';
import type { Failure } from './failure.js';
import type { lostMemberSchema } from './lost-member-schemas.js';

export type LostMember = Readonly<z.infer<typeof lostMemberSchema>>;

export type OfferedCommand = NonNullable<Failure['commands']>[number];

/** ` --gone zk4 --down zk5`. Empty without lost members. */
export function lossOptions(lost: readonly LostMember[]): string {
  return lost.map(({ address, condition }) => ` --${condition} ${address}`).join('');
}

/** ` --cluster FILE`. Empty if the file is not known. */
export function clusterOptionFor(clusterFile: string): string {
  return clusterFile === '' ? '' : ` --cluster ${shellWord(clusterFile)}`;
}

/** `succession status`, for this cluster file. */
export function statusCommandFor(clusterFile: string): string {
  return ['succession status', clusterOptionFor(clusterFile)].join('');
}

/** The word that the operator replaces by the address of a new host. Several are numbered. */
function newHostWord(index: number, count: number): string {
  return count === 1 ? 'NEW_HOST' : `NEW_HOST_${index + 1}`;
}

/** `--gone zk4 --replace zk4=NEW_HOST` for each machine that is gone. */
function replacementOptions(lost: readonly LostMember[]): readonly string[] {
  const gone = lost.filter(({ condition }) => condition === 'gone');
  return gone.map(
    ({ address }, index) => `--gone ${address} --replace ${address}=${newHostWord(index, gone.length)}`,
  );
}

/** The plan that makes the ensemble whole again: it replaces each machine that is gone, and rebuilds the other servers. */
export function repairCommand(lost: readonly LostMember[], clusterFile: string): string {
  const rebuilds = lost.flatMap(({ address, condition }) =>
    condition === 'down' ? [`--rebuild ${address}`] : [],
  );
  return (
    ['succession apply', ...replacementOptions(lost), ...rebuilds].join(' ') + clusterOptionFor(clusterFile)
  );
}

/** The plan that erases the disks of these members, and gives them the data of the leader. */
export function rebuildCommand(addresses: readonly string[], clusterFile = ''): string {
  return repairCommand(
    addresses.map((address) => ({ address, condition: 'down' })),
    clusterFile,
  );
}

/** The recovery that replaces each machine that is gone. */
export function recoverCommandFor(lost: readonly LostMember[], clusterFile: string): string {
  return ['succession recover', ...replacementOptions(lost)].join(' ') + clusterOptionFor(clusterFile);
}
