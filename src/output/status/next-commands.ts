// The commands that lead from what `status` has found to a complete ensemble.

import { type Advice, advise, type TroubledRun } from '../../engine/contract/advise.js';
import type { LostMember } from '../../engine/contract/lost-member.js';
import {
  type MemberFinding,
  weakensMember,
  hasLaterEpoch,
  hasOtherHistory,
  isListFault,
  needsRebuild,
} from '../../engine/contract/member-checks.js';
import { offer, type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import { type Resize, halfDoneResize } from '../../model/change/replicas.js';
import { addressesIn, quorumOf } from '../../model/ensemble.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { allowedCommands } from './forbidden-commands.js';
import { hasUnreadDisk, isRunAtRest } from './fit-remedies.js';
import { lacksDataForQuorum, seesNoQuorum } from './lost-quorum.js';
import { hasRunProcess, type OpenRun, openRunCommands } from './open-run.js';
import { canJoinLists, targetCommands, resizeCommands } from './server-lists.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';
import { hasPods } from '../../planner/work/stage-work.js';

/** Empty for a complete ensemble. A defect of a member that serves has its remedy among the findings. */
export function commandsAfterStatus(
  status: ClusterStatus,
  platform: string,
  clusterFile: string,
  startLine?: LiveCluster['startLine'],
): readonly Advice[] {
  const repairs = allowedCommands(
    status.checks?.findings ?? [],
    workByHand(status, clusterFile) ?? repairCommands(status, platform, clusterFile, startLine),
  );
  const { lostLock: run } = status;
  if (run === undefined) return repairs;
  // If the data were lost with the lock, a member that is down can have their last copy, which a rebuild would erase.
  const guarded = repairs.map((repair) => ({
    ...repair,
    purpose: `${repair.purpose} (if znodes of your own are gone, copy every disk first)`,
  }));
  return [...guarded, offer({ kind: 'abandon', run }, 'when you know why its lock is gone, end the run')];
}

/** No run can begin or go on before this work. Null: there is none, or a process works on a run. */
function workByHand({ checks, openRun }: ClusterStatus, clusterFile: string): readonly Advice[] | null {
  const work = checks?.findings.find(({ byHand }) => byHand !== undefined)?.byHand;
  if (work === undefined || (openRun !== undefined && hasRunProcess(openRun))) return null;
  const purpose = `${work.purpose}. Then wait a minute, and check`;
  return [{ ...offer({ kind: 'status' }, purpose, clusterFile), before: work.lines }];
}

function repairCommands(
  status: ClusterStatus,
  platform: string,
  clusterFile: string,
  startLine: LiveCluster['startLine'],
): readonly Advice[] {
  const { members, conflicts, lists = [], writes, openRun, checks } = status;
  const apart = checks?.findings.find(({ code }) => code === 'own-ensemble')?.commands;
  if (apart !== undefined && openRun === undefined) return apart;
  if (conflicts.some(({ kind }) => kind === 'two-leaders'))
    return [offer({ kind: 'explain', code: 'two-leaders' }, 'find out which side to stop')];
  const listed = addressesIn(...lists.map(({ list }) => list));
  const missing = members.filter(
    ({ id, address, mode, idle }) =>
      (mode === null || idle === true) && (id !== null || listed.includes(address)),
  );
  const { capabilities, refusals, lostQuorum } = traitsOf(platform);
  const silent =
    refusals?.replacement === undefined ? missing.filter(isSilent).map(({ address }) => address) : [];
  const gone = silent.map((address): LostMember => ({ address, condition: 'gone' }));
  const run = status.run ?? status.change?.run ?? null;
  const hasRun = run !== null || openRun !== undefined;
  const findings = checks?.findings ?? [];
  const isBroken = missing.length + lists.length > 0 || findings.some(weakensMember);
  const ofRun = runCommands(status, isBroken, clusterFile);
  // A run can stop members on purpose, and nothing else must change them meanwhile.
  if (openRun !== undefined && hasRunProcess(openRun)) return ofRun;
  const about = {
    // A recovery corrects each list.
    findings: findings.filter((finding) => !isListFault(finding)),
    startsServers: hasPods({ platform }),
    canRecover: capabilities.recovery,
    recoveryNeeds: lostQuorum?.needs,
    clusterFile,
  };
  const mayResize = capabilities.replicas && !hasRun && !findings.some(hasOtherHistory);
  const ofResize = mayResize ? resizeCommands(resizeSeen(status), clusterFile) : [];
  if (ofResize.length > 0) return ofResize;
  if (seesNoQuorum(status)) {
    const isDataLost = lacksDataForQuorum(status);
    const quorum = members.every(({ id, empty }) => id === null || empty === true)
      ? 'all-empty'
      : isDataLost
        ? 'without-data'
        : 'lost';
    // The members can have changed since the run has named its commands.
    const plain =
      isDataLost && openRun?.isRecovery !== true
        ? []
        : runCommands(status, openRun === undefined, clusterFile);
    // A run, or a change that is half done, can have stopped a member on purpose.
    const isAsFiled = (!hasRun || isRunAtRest(status)) && lists.length === 0;
    const mayStart = !isDataLost && isAsFiled;
    const withLine = ({ address }: MemberStatus): { address: string; commandLine: string | null } => ({
      address,
      commandLine: startLine?.(address) ?? null,
    });
    const startable = missing
      .filter((member) => mayStart && member.running === false && hasUsableData(member, findings))
      .map(withLine);
    // The disk of a slow host can be the newest one, so the advice to start the others needs its warning.
    const lost = [...gone, ...missing.filter(({ slow }) => mayStart && slow === true).map(asDown)];
    const restartable = mayStart ? waitingQuorum(status, findings) : [];
    return advise({
      ...about,
      quorum,
      lost,
      run: stillOffered(openRun, gone),
      plain,
      startable,
      unstarted: hasRun ? [] : missing.map(withLine),
      restartable,
    });
  }
  // The finding of another history names the only safe commands.
  if (hasRun || writes !== 'yes' || findings.some(hasOtherHistory)) return ofRun;
  if (lists.length > 0) return canJoinLists(platform) ? targetCommands(lists, silent, clusterFile) : [];
  const down = missing
    .filter(({ running, idle }) => running === false || idle === true)
    .filter((member) => !hasUnreadDisk(member, findings))
    .map(asDown);
  return advise({
    ...about,
    quorum: 'possible',
    lost: [...gone, ...down],
    unstartable: missing.filter(isUnstartable).map(({ address }) => address),
    areDataChecked: checks?.isDeep === true,
    run: null,
  });
}

/** The first pod of a growth from one member serves alone, while the others wait for it. */
function resizeSeen({ members, lists = [] }: ClusterStatus): Resize | null {
  if (!members.some(({ mode }) => mode === 'leader' || mode === 'standalone')) return null;
  const present = members.flatMap(({ id, address, running }) =>
    id === null || running === false ? [] : [{ id, address }],
  );
  return halfDoneResize(
    lists.map(({ list }) => list),
    present,
  );
}

function asDown({ address }: MemberStatus): LostMember {
  return { address, condition: 'down' };
}

function isUnstartable({ empty, otherList }: MemberStatus): boolean {
  return empty === true || otherList === true;
}

/** Whether the checks have read this stopped member, and blame nothing in its data. */
function hasUsableData(member: MemberStatus, all: readonly MemberFinding[]): boolean {
  const findings = all.filter(({ host }) => host === member.address);
  return (
    !isUnstartable(member) &&
    findings.some(({ code }) =>
      ['cause-unknown', 'not-serving', 'data-unwritable', 'own-address'].includes(code),
    ) &&
    !findings.some((finding) => needsRebuild(finding) || hasLaterEpoch(finding))
  );
}

/** The members that run with their data and have no leader. Empty if they are too few for a quorum. */
function waitingQuorum({ members }: ClusterStatus, findings: readonly MemberFinding[]): readonly string[] {
  const voters = members.filter(({ id }) => id !== null);
  const isSound = (member: MemberStatus): boolean =>
    !isUnstartable(member) &&
    !findings.some(
      (one) =>
        one.host === member.address &&
        (needsRebuild(one) || hasLaterEpoch(one) || hasOtherHistory(one) || failsAtRestart(one)),
    );
  const waiting = voters.filter(
    (member) => member.running === true && member.mode === null && isSound(member),
  );
  return waiting.length >= quorumOf(voters.length) ? waiting.map(({ address }) => address) : [];
}

/** A server that listens at a wrong address runs, and only a restart after the correction helps it. */
function failsAtRestart({ code, effect }: MemberFinding): boolean {
  return effect === 'no-start' && code !== 'own-address';
}

function isSilent({ running, noAnswerCause, slow }: MemberStatus): boolean {
  return (
    running === null && slow !== true && ['unreachable', 'timeout', 'lost'].includes(noAnswerCause ?? '')
  );
}

/** `isBroken`: whether a member is missing or has a defect, or the server lists differ. */
function runCommands(
  { run: holder, change, openRun }: ClusterStatus,
  isBroken: boolean,
  clusterFile: string,
): readonly OfferedCommand[] {
  if (openRun?.state === 'stopped' && !isBroken) return openRunCommands({ ...openRun, commands: [] });
  if (openRun !== undefined) return openRunCommands(openRun);
  const run = holder ?? change?.run;
  if (run === undefined || !isBroken) return [];
  const resume = offer(
    { kind: 'resume', run },
    'if no process works on the run, continue it on the machine that has its folder',
  );
  const abandon = offer(
    { kind: 'abandon', run },
    'if the folder of the run is lost, end the run',
    clusterFile,
  );
  return holder === null ? [resume] : [resume, abandon];
}

/** The directions that a stopped run has offered without exactly the machines that are silent now. */
function stillOffered(open: OpenRun | undefined, lost: readonly LostMember[]): TroubledRun | null {
  if (open?.state !== 'stopped' || lost.length === 0) return null;
  const { run, commands } = open;
  const directions = commands.flatMap(({ command }) =>
    (['resume', 'rollback'] as const).filter((kind) => spell({ kind, run, lost }) === command),
  );
  return { run, directions };
}
