// The commands that lead from what `status` has found to a whole ensemble.

import {
  type LostMember,
  type OfferedCommand,
  replacementOptions,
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
  clusterOption: string,
): readonly OfferedCommand[] {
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
  if (hasLostQuorum) return [...ofRun, ...recovery(platform, gone, clusterOption)];
  // The data of one member are newer than the leader's. Its finding names the only safe commands.
  if (run !== null || writes !== 'yes' || checks?.findings.some(({ code }) => code === 'newer-data') === true)
    return ofRun;
  if (lists.length > 0)
    return targetCommands(
      lists.map(({ list }) => list),
      silent,
      clusterOption,
    );
  return repairs(
    gone,
    missing.filter((member) => isBroken(member, status)),
    clusterOption,
  );
}

/** A server that the leader refuses again and again often closes a connection without an answer. */
function isBroken({ address, running, noAnswer }: MemberStatus, { checks }: ClusterStatus): boolean {
  if (running !== true) return running === false;
  const findings = checks?.findings.filter(({ host }) => host === address) ?? [];
  return noAnswer === null || findings.some(({ code }) => code === 'no-answer' || code === 'not-serving');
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

function recovery(
  platform: string,
  gone: readonly LostMember[],
  clusterOption: string,
): readonly OfferedCommand[] {
  const isPlain = traitsOf(platform).replicated.every((store) => store === 'zookeeper');
  return [
    {
      command: `succession recover${isPlain ? replacementOptions(gone) : ''}${clusterOption}`,
      purpose: `if too few members can start with their own data, ${isPlain ? 'start anew from the best disk' : 'learn what a recovery needs'}`,
    },
  ];
}

function repairs(
  gone: readonly LostMember[],
  broken: readonly MemberStatus[],
  clusterOption: string,
): readonly OfferedCommand[] {
  const apply = (options: string): string =>
    `succession apply${replacementOptions(gone)}${options}${clusterOption}`;
  const names = formatList([...gone, ...broken].map(({ address }) => address));
  if (gone.length + broken.length === 0) return [];
  const rebuild = apply(broken.map(({ address }) => ` --rebuild ${address}`).join(''));
  if (gone.length > 0)
    return [
      {
        command: rebuild,
        purpose: `if ${formatList(gone.map(({ address }) => address))} ${gone.length === 1 ? 'is' : 'are'} gone for good, replace ${gone.length === 1 ? 'it' : 'them'}`,
      },
    ];
  return [
    {
      command: rebuild,
      purpose: `if ${names} can't serve again with the present data, copy the leader's data`,
    },
  ];
}
