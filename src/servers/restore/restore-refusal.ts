// Says why a restore does not start, and what helps.

import { duration } from '../../model/duration.js';
import type { OfferedCommand } from '../../engine/contract/next-command.js';
import type { Restore } from '../../planner/restore/restore.js';
import { lowNumberWords, lowNumbersRisk } from '../../planner/restore/restore-plan.js';
import {
  lookingCommandLine,
  recoverCommandLine,
  type RecoveryRequest,
} from '../recovery/recovery-request.js';
import { writesToRaise } from './plan-changes.js';
import { type LackOfRoom, maxExtraMs, writesMs } from './restore-load.js';
import type { SourceRefused } from '../recovery/source/source-choices.js';
import type { RestoreObstacle } from './check-rights.js';

/** So many lines fit on a screen. */
const maxSeen = 10;

export function restoreRefusal(
  message: string,
  seen: readonly string[],
  next: readonly string[],
  commands: readonly OfferedCommand[] = [],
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
      commands,
    },
  };
}

/** For a refusal that has not found the path, the deletion or the moment. */
export function lookingAdvice(request: RecoveryRequest): readonly string[] {
  return [
    `see what was deleted, and when: ${lookingCommandLine('history', request)}`,
    `see which znodes the source has: ${lookingCommandLine('tree', request)}`,
  ];
}

export const loginRemedy =
  'give the cluster file a login with these rights (`succession help secured-ensembles`), or restore to another path with --to PATH';

const words: Readonly<Record<RestoreObstacle['kind'], readonly [cause: string, remedy: string]>> = {
  'no-create': ['our login may not create children', loginRemedy],
  'no-delete': ['our login may not delete children, which its counter needs', loginRemedy],
  'no-write': ['our login may not set its value', loginRemedy],
  'no-admin': ['our login may not set its access list', loginRemedy],
  'ephemeral-parent': [
    'it is ephemeral now, and can have no children',
    'end its client, or restore to another path with --to PATH',
  ],
  quota: [
    'it has a hard quota, which servers with enforceQuota=true enforce',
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

export function lowNumbersRefusal(
  request: RecoveryRequest,
  { beyondLimit, extraWrites }: Pick<Restore, 'beyondLimit' | 'extraWrites'>,
): SourceRefused {
  const { subtree, ...ofRecovery } = request;
  const { before } = ofRecovery.source;
  const moment =
    before?.kind === 'deletion' && before.zxid !== undefined
      ? ({ kind: 'zxid', zxid: before.zxid } as const)
      : before;
  const writes = beyondLimit.reduce((sum, one) => sum + writesToRaise(one), extraWrites);
  const recover = {
    command: recoverCommandLine({ ...ofRecovery, source: { ...ofRecovery.source, before: moment } }),
    purpose: 'keep all numbers: take the whole tree back, with an outage and without all later writes',
  };
  const accept = {
    command: recoverCommandLine({ ...request, overrides: [...request.overrides, '--allow-low-counters'] }),
    purpose: 'or restore with these numbers low',
  };
  return restoreRefusal(
    `the versions and sequence counters would take about ${duration(writesMs(writes))} of writes, and the limit is ${duration(maxExtraMs)}. ${lowNumbersRisk}`,
    beyondLimit.toReversed().map(lowNumberWords),
    [],
    subtree?.to === subtree?.path ? [recover, accept] : [accept],
  );
}

export function roomRefusal(what: 'heap' | 'disk', lacks: readonly LackOfRoom[]): SourceRefused {
  return restoreRefusal(
    `the restore would fill the ${what} of a server, so nothing was written`,
    lacks.map(({ seen }) => seen),
    lacks.slice(0, 1).map(({ remedy }) => remedy),
  );
}
