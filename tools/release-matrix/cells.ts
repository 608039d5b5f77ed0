// The cells of the matrix, their names, and the order in which they run.

import { createHash } from 'node:crypto';

/** Each release, and the target of its upgrade. */
const upgrades = {
  '3.4.6': '3.4.14',
  '3.4.8': '3.4.14',
  '3.4.10': '3.4.14',
  '3.4.14': '3.5.10',
  '3.5.10': '3.6.4',
  '3.6.4': '3.8.6',
  '3.8.0': '3.8.6',
  '3.8.6': '3.9.7',
  '3.9.7': '3.10.0',
} as const;

/** `long-stop` restarts the leader with a command of 11 s. `rollback` pauses a replacement, and undoes it. */
const jobs = [
  'restart',
  'long-stop',
  'replace',
  'add',
  'add-two',
  'remove',
  'rebuild',
  'rollback',
  'upgrade',
] as const;

export interface Cell {
  readonly release: string;
  readonly upgradeTo: string;
  readonly job: (typeof jobs)[number];
  readonly size: 3 | 5;
  /** Who leads when the job begins. */
  readonly leader: string;
  /** `slow`: see slow-follower.sh. */
  readonly followers: 'calm' | 'slow';
}

export const allCells: readonly Cell[] = Object.entries(upgrades).flatMap(([release, upgradeTo]) =>
  jobs.flatMap((job) =>
    ([3, 5] as const).flatMap((size) =>
      hostNames(size).flatMap((leader) =>
        (['calm', 'slow'] as const).map((followers) => ({
          release,
          upgradeTo,
          job,
          size,
          leader,
          followers,
        })),
      ),
    ),
  ),
);

export function hostNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `zk${index + 1}`);
}

/** `3.4.10/replace/three/zk2/calm`. */
export function nameOf({ release, job, size, leader, followers }: Cell): string {
  return [release, job, size === 3 ? 'three' : 'five', leader, followers].join('/');
}

/** The cells whose names have each part of the filter. `3.4.8,3.4.10/add/calm` allows two releases. */
export function cellsOf(filter: string): readonly Cell[] {
  return allCells.filter((cell) => {
    const parts = nameOf(cell).split('/');
    return filter.split('/').every((wanted) => wanted.split(',').some((one) => parts.includes(one)));
  });
}

/** The options of the job, and the members after it. The member that leaves or is rebuilt is zk1. */
export function changeOf(
  { job, size, leader, upgradeTo }: Cell,
  installCommand: string,
): { readonly options: readonly string[]; readonly after: readonly string[] } {
  const members = hostNames(size);
  const [first, second] = [`zk${size + 1}`, `zk${size + 2}`];
  const replace = ['--replace', `zk1=${first}`];
  switch (job) {
    case 'restart':
      return { options: ['--restart'], after: members };
    case 'long-stop':
      return { options: ['--restart', leader, '--while-stopped', 'sleep 11'], after: members };
    case 'replace':
      return { options: replace, after: [...members.slice(1), first] };
    case 'add':
      return { options: ['--add', first], after: [...members, first] };
    case 'add-two':
      return { options: ['--add', first, '--add', second], after: [...members, first, second] };
    case 'remove':
      return { options: ['--remove', 'zk1'], after: members.slice(1) };
    case 'rebuild':
      return { options: ['--rebuild', 'zk1'], after: members };
    case 'rollback':
      return { options: replace, after: members };
    case 'upgrade':
      return { options: ['--upgrade-to', upgradeTo, '--while-stopped', installCommand], after: members };
  }
}

/** First the cells that never ran, in an order that the seed gives. `history` has the names of earlier runs, the oldest first. */
export function longestWaitingFirst(
  cells: readonly Cell[],
  history: readonly string[],
  seed: number,
): readonly Cell[] {
  const lastTurns = new Map(history.map((name, turn) => [name, turn]));
  const rank = (cell: Cell): number => lastTurns.get(nameOf(cell)) ?? draw(seed, nameOf(cell)) - 1;
  return cells
    .map((cell) => ({ cell, rank: rank(cell) }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ cell }) => cell);
}

/** A number from 0 to below 1, always the same for one seed and purpose. */
export function draw(seed: number, purpose: string): number {
  return createHash('sha256').update(`${seed} ${purpose}`).digest().readUInt32BE() / 2 ** 32;
}
