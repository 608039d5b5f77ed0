// The commands that lead from what `status` has found to a whole ensemble.

import {
  clusterOptionFor,
  type LostMember,
  type OfferedCommand,
  recoverCommandFor,
  repairCommand,
} from '../../engine/contract/lost-member.js';
import { needsRebuild } from '../../engine/contract/member-checks.js';
import { addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { lacksDataForQuorum, seesNoQuorum } from './lost-quorum.js';
import { hasRunProcess, openRunCommands } from './open-run.js';
import { targetCommands } from './server-lists.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';

/** Empty for a whole ensemble. A defect of a member that serves has its remedy among the findings. */
export function commandsAfterStatus(
  status: ClusterStatus,
  platform: string,
  clusterFile: string,
): readonly OfferedCommand[] {
  const clusterOption = clusterOptionFor(clusterFile);
  const { members, conflicts, lists = [], writes, openRun, checks } = status;
  if (conflicts.some(({ kind }) => kind === 'two-leaders'))
    return [{ command: 'succession explain two-leaders', purpose: 'find out which side to stop' }];
  const listed = addressesIn(...lists.map(({ list }) => list));
  const missing = members.filter(
    ({ id, address, mode }) => mode === null && (id !== null || listed.includes(address)),
  );
  const silent = missing.filter(isSilent).map(({ address }) => address);
  const gone = silent.map((address): LostMember => ({ address, condition: 'gone' }));
  const run = status.run ?? status.change?.run ?? null;
  const ofRun = runCommands(status, missing.length + lists.length > 0, clusterOption);
  // A run can stop members on purpose, and nothing else must change them meanwhile.
  if (openRun !== undefined && hasRunProcess(openRun)) return ofRun;
  if (seesNoQuorum(status)) {
    const recoveries = recoveryCommands(status, platform, gone, clusterFile);
    // The members can have changed since the run has named its commands.
    const others = runCommands(status, openRun === undefined, clusterOption);
    const isRecoveryFirst = lacksDataForQuorum(status) && openRun?.isRecovery !== true;
    return isRecoveryFirst ? recoveries : [...others, ...recoveries];
  }
  // The data of one member are newer than the leader's. Its finding names the only safe commands.
  const hasNewerData = checks?.findings.some(
    ({ code, effect }) => code === 'newer-data' && effect !== 'unchecked',
  );
  if (run !== null || writes !== 'yes' || hasNewerData === true) return ofRun;
  if (lists.length > 0) return targetCommands(lists, silent, clusterOption);
  const down = missing
    .filter(({ running, idle }) => running === false || idle === true)
    .map(({ address }): LostMember => ({ address, condition: 'down' }));
  const findings = checks?.findings ?? [];
  const isCertain = down.every(({ address }) =>
    findings.some((one) => one.host === address && needsRebuild(one)),
  );
  // A start erases nothing, so it comes before a rebuild.
  const starts = findings.flatMap(({ code, host, commands = [] }) =>
    code === 'cause-unknown'
      ? commands.map(({ command }) => ({
          command,
          purpose: `unless somebody has stopped ${host} on purpose, start it${checks?.isDeep === true ? '' : '. To check its files first, repeat `status` with --deep'}`,
        }))
      : [],
  );
  return [...starts, ...repairs(gone, down, isCertain, clusterFile)];
}

function isSilent({ running, noAnswerCause }: MemberStatus): boolean {
  return running === null && ['unreachable', 'timeout', 'lost'].includes(noAnswerCause ?? '');
}

/** `isBroken`: whether a member is missing, or the server lists differ. */
function runCommands(
  { run: holder, change, openRun }: ClusterStatus,
  isBroken: boolean,
  clusterOption: string,
): readonly OfferedCommand[] {
  if (openRun?.state === 'stopped' && !isBroken) return openRunCommands({ ...openRun, commands: [] });
  if (openRun !== undefined) return openRunCommands(openRun);
  const run = holder ?? change?.run;
  if (run === undefined || !isBroken) return [];
  const resume = {
    command: `succession resume ${run}`,
    purpose: 'if no process works on the run, continue it on the machine that has its folder',
  };
  const abandon = {
    command: `succession runs --abandon ${run}${clusterOption}`,
    purpose: 'if the folder of the run is lost, end the run',
  };
  return holder === null ? [resume] : [resume, abandon];
}

function recoveryCommands(
  status: ClusterStatus,
  platform: string,
  gone: readonly LostMember[],
  clusterFile: string,
): readonly OfferedCommand[] {
  const reason = lacksDataForQuorum(status)
    ? 'too few members have data for a quorum. Unless their disks come back'
    : 'if too few members can start with their own data';
  if (!traitsOf(platform).capabilities.recovery)
    return [
      { command: recoverCommandFor([], clusterFile), purpose: `${reason}, learn what a recovery needs` },
    ];
  const command = recoverCommandFor(gone, clusterFile);
  const newHosts =
    gone.length === 0
      ? ''
      : `. Name a new host for ${namesOf(gone)} only if ${gone.length === 1 ? 'it is' : 'they are'} gone for good`;
  return [
    {
      command,
      purpose: `${reason}, start anew from the disk with the newest data. The command shows its plan and asks first${newHosts}`,
    },
    {
      command: `${command} --dry-run`,
      purpose: 'to see only what that recovery would keep',
    },
  ];
}

/** `isCertain`: the checks have found that the members in `down` can't use their data. */
function repairs(
  gone: readonly LostMember[],
  down: readonly LostMember[],
  isCertain: boolean,
  clusterFile: string,
): readonly OfferedCommand[] {
  const rebuild = isCertain
    ? `rebuild ${namesOf(down)}`
    : `only if ${namesOf(down)} can't serve again with the present data, rebuild ${down.length === 1 ? 'it' : 'them'}`;
  const purposes = [
    ...(gone.length === 0
      ? []
      : [
          `if ${namesOf(gone)} ${gone.length === 1 ? 'is' : 'are'} gone for good, replace ${gone.length === 1 ? 'it' : 'them'}`,
        ]),
    ...(down.length === 0
      ? []
      : [`${rebuild}. A rebuild erases the data folder, and copies the leader's data`]),
  ];
  if (purposes.length === 0) return [];
  return [{ command: repairCommand([...gone, ...down], clusterFile), purpose: purposes.join('; and ') }];
}

function namesOf(lost: readonly LostMember[]): string {
  return formatList(lost.map(({ address }) => address));
}
