// The commands that lead from what `status` has found to a whole ensemble.

import {
  clusterOptionFor,
  type LostMember,
  type OfferedCommand,
  recoverCommandFor,
  repairCommand,
} from '../../engine/contract/lost-member.js';
import { addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { targetCommands } from './server-lists.js';
import type { ClusterStatus, MemberStatus } from './status.js';

/** Empty for a whole ensemble. A defect of a member that serves has its remedy among the findings. */
export function commandsAfterStatus(
  status: ClusterStatus,
  platform: string,
  clusterFile: string,
): readonly OfferedCommand[] {
  const clusterOption = clusterOptionFor(clusterFile);
  const { members, conflicts, lists = [], writes, leader, checks } = status;
  if (conflicts.some(({ kind }) => kind === 'two-leaders'))
    return [{ command: 'succession explain two-leaders', purpose: 'find out which side to stop' }];
  const listed = addressesIn(...lists.map(({ list }) => list));
  const missing = members.filter(
    ({ id, address, mode }) => mode === null && (id !== null || listed.includes(address)),
  );
  const silent = missing.filter(isSilent).map(({ address }) => address);
  const gone = silent.map((address): LostMember => ({ address, condition: 'gone' }));
  const run = status.run ?? status.change?.run ?? null;
  const ofRun =
    run === null || missing.length + lists.length === 0
      ? []
      : runCommands(run, status.run !== null, clusterOption);
  const hasLostQuorum =
    leader === null &&
    (writes === 'no' || members.some(({ running }) => running !== null)) &&
    members.every(({ mode }) => mode === null) &&
    members.every(({ running, noAnswer }) => running !== true || noAnswer === null);
  if (hasLostQuorum) return [...ofRun, recovery(platform, gone, clusterFile)];
  // The data of one member are newer than the leader's. Its finding names the only safe commands.
  const hasNewerData = checks?.findings.some(
    ({ code, effect }) => code === 'newer-data' && effect !== 'unchecked',
  );
  if (run !== null || writes !== 'yes' || hasNewerData === true) return ofRun;
  if (lists.length > 0)
    return targetCommands(
      lists.map(({ list }) => list),
      silent,
      clusterOption,
    );
  const down = missing
    .filter(({ running, idle }) => running === false || idle === true)
    .map(({ address }): LostMember => ({ address, condition: 'down' }));
  return repairs(gone, down, clusterFile);
}

function isSilent({ running, noAnswerCause }: MemberStatus): boolean {
  return running === null && ['unreachable', 'timeout', 'lost'].includes(noAnswerCause ?? '');
}

function runCommands(run: string, isLockKnown: boolean, clusterOption: string): readonly OfferedCommand[] {
  return [
    { command: `succession resume ${run}`, purpose: 'if no process works on the run, continue it' },
    ...(isLockKnown
      ? [
          {
            command: `succession runs --abandon ${run}${clusterOption}`,
            purpose: 'if the folder of the run is lost, end the run',
          },
        ]
      : []),
  ];
}

function recovery(platform: string, gone: readonly LostMember[], clusterFile: string): OfferedCommand {
  const condition = 'if too few members can start with their own data';
  return traitsOf(platform).capabilities.recovery
    ? {
        command: recoverCommandFor(gone, clusterFile),
        purpose: `${condition}, start anew from the best disk`,
      }
    : { command: recoverCommandFor([], clusterFile), purpose: `${condition}, learn what a recovery needs` };
}

function repairs(
  gone: readonly LostMember[],
  down: readonly LostMember[],
  clusterFile: string,
): readonly OfferedCommand[] {
  const purposes = [
    ...(gone.length === 0
      ? []
      : [
          `if ${namesOf(gone)} ${gone.length === 1 ? 'is' : 'are'} gone for good, replace ${gone.length === 1 ? 'it' : 'them'}`,
        ]),
    ...(down.length === 0
      ? []
      : [`if ${namesOf(down)} can't serve again with the present data, copy the leader's data`]),
  ];
  if (purposes.length === 0) return [];
  return [{ command: repairCommand([...gone, ...down], clusterFile), purpose: purposes.join('; and ') }];
}

function namesOf(lost: readonly LostMember[]): string {
  return formatList(lost.map(({ address }) => address));
}
