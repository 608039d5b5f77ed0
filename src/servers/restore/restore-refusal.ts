// Says why a restore does not start, and what helps.

import type { SourceRefused } from '../recovery/source/source-choices.js';
import type { RestoreObstacle } from './check-rights.js';

/** So many lines fit on a screen. */
const maxSeen = 10;

export function restoreRefusal(
  message: string,
  seen: readonly string[],
  next: readonly string[],
): SourceRefused {
  const further = seen.length > maxSeen ? [`and ${seen.length - maxSeen} more`] : [];
  return {
    kind: 'refused',
    failure: {
      code: 'restore-znodes',
      responsible: 'operator',
      message,
      seen: [...seen.slice(0, maxSeen), ...further],
      expected: 'a subtree in the source that the ensemble accepts',
      next,
    },
  };
}

export const loginRemedy =
  'give the cluster file a login with these rights (`succession help secured-ensembles`), or restore to another path with --to PATH';

const words: Readonly<Record<RestoreObstacle['kind'], readonly [cause: string, remedy: string]>> = {
  'no-create': ['our login may not create children', loginRemedy],
  'no-delete': ['our login may not delete children, which its counter needs', loginRemedy],
  'no-write': ['our login may not set its value', loginRemedy],
  'ephemeral-parent': [
    'it is ephemeral now, and can have no children',
    'end its client, or restore to another path with --to PATH',
  ],
  quota: [
    'it has a hard quota',
    'raise the quota with ZooKeeper’s `setquota`, or restore to another path with --to PATH',
  ],
  acl: ['the servers refuse its access list', 'give the servers the `authProvider` of its scheme'],
  ttl: [
    'it has a time to live, which the servers refuse',
    'the servers need ZooKeeper 3.5.3 or later, and extendedTypesEnabled=true',
  ],
  container: ['it is a container, which the servers refuse', 'the servers need ZooKeeper 3.5.3 or later'],
  other: ['the servers refuse a write', 'repeat the command'],
};

export function obstacleRefusal(obstacles: readonly RestoreObstacle[]): SourceRefused {
  return restoreRefusal(
    'the servers would refuse a part of the restore, so nothing was written',
    obstacles.map(({ kind, path, detail }) => `${path}: ${words[kind][0]} (${detail})`),
    [...new Set(obstacles.map(({ kind }) => words[kind][1]))],
  );
}
