// The commands that lead on when a recovery can't continue. A recovery has no rollback: another one replaces it.

import type { Failure } from '../../engine/contract/failure.js';
import { offer } from '../../engine/contract/next-command.js';
import { outputsOf, type RunTasks } from '../../engine/contract/task.js';
import { undoesUnfinished } from '../../engine/recovery/failed-start.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { rankedDisks } from '../../planner/recovery/choose-disk.js';
import type { Disk, Recovery, PastMoment } from '../../planner/recovery/recovery.js';
import { replacementsIn } from '../../planner/recovery/recovery-plan.js';
import {
  recoverCommandLine,
  type RecoveryRequest,
  wantedSourceOf,
  type WantedSource,
  withFurtherGone,
} from './recovery-request.js';
import type { RecoveryDriver } from './recovery-driver.js';

/** The request that has led to this plan. */
export function requestOf(
  plan: Plan,
  { gone, source, sessions }: Recovery,
  clusterFile: string,
): RecoveryRequest {
  return {
    clusterFile,
    gone,
    replacements: replacementsIn(plan),
    source: wantedSourceOf(source),
    takesOver: [],
    ...(sessions?.because === 'asked' && { sessions: sessions.kind }),
    overrides: [],
  };
}

/** Asks each host, so that the command leaves out those that were lost during the recovery. Read-only. */
export async function otherRecoveries(
  driver: Pick<RecoveryDriver, 'lostAmong'>,
  plan: Plan,
  recovery: Recovery,
  { run, clusterFile, tasks, signal }: Parameters<NonNullable<RunTasks['otherRecoveries']>>[0],
): Promise<NonNullable<Failure['commands']>> {
  const all = new Set([...recovery.survivors, ...addressesIn(plan.to, plan.observers?.to ?? [])]);
  const lost = await driver.lostAmong([...all], signal);
  const first = requestOf(plan, recovery, clusterFile);
  const command = (source: WantedSource, changes: Partial<RecoveryRequest> = {}): string =>
    recoverCommandLine(withFurtherGone({ ...first, source, ...changes }, lost));
  const condition = lost.length === 0 ? '' : `, only if ${formatList(lost)} will never return`;
  const again = (source: WantedSource, changes?: Partial<RecoveryRequest>) => ({
    command: command(source, changes),
    purpose: `begin another recovery${condition}`,
  });
  const replacing = tasks.find(({ kind }) => kind === 'replace-data');
  if (replacing === undefined) return [again(first.source)];
  const { source } = first;
  const kept = (host: string, before?: PastMoment): WantedSource => ({ kind: 'backup', run, host, before });
  // Once a server has started, clients can have written to it. Then the present disks are newer than the source.
  const hasStarted = tasks.some(({ kind }) => kind === 'start-all');
  const sameData =
    'host' in recovery.source && source.kind !== 'backup'
      ? kept(recovery.source.host, source.before)
      : source;
  // The kept disk is as current as the disk was.
  const ofSameData = recovery.sessions?.because === 'current' ? ({ sessions: 'keep' } as const) : {};
  const next = hasStarted ? again({ kind: 'best-disk' }) : again(sameData, ofSameData);
  // The errors of a failed start say nothing about the former data.
  const overrides = hasStarted ? (['--ignore-logs'] as const) : [];
  const loss = hasStarted ? ', and give up all writes since then' : '';
  const disks = outputsOf({ tasks }).recoveryChoice?.disks ?? recovery.disks;
  const former = formerHolders(recovery, disks)
    .filter((host) => !lost.includes(host))
    .map((host) => ({
      command: command(kept(host), { overrides }),
      purpose: `use the data that ${host} had before this recovery${loss}${condition}`,
    }))
    .filter((other) => other.command !== (hasStarted ? next.command : command(sameData)));
  const hasServed = tasks.some(({ kind, done }) => kind === 'compare-data' && done !== null);
  // The best disk and an undo have given the servers their former data already.
  if (!hasStarted || hasServed || source.kind === 'best-disk' || undoesUnfinished(recovery))
    return [next, ...former];
  const earlier = recovery.takesOver.map((unfinished) => ({
    command: command({ kind: 'backup', run: unfinished, host: null }, { overrides }),
    purpose: `if the unfinished recovery ${unfinished} had replaced the data already, use those from before it${condition}`,
  }));
  const resume = offer(
    { kind: 'resume', run },
    'no host that answers has usable data from before this recovery. Correct the cause, and continue',
  );
  return [...(former.length === 0 ? [resume] : former), ...earlier, next];
}

/** The hosts that had data, the best first. Clients have used the data of the leader, whatever a stopped member had. */
function formerHolders({ leaders }: Recovery, disks: readonly Disk[]): readonly Address[] {
  const hasLed = (disk: Disk): boolean =>
    disk.kind === 'data' && leaders.some(({ host }) => host === disk.host);
  return rankedDisks(disks)
    .toSorted((a, b) => Number(hasLed(b)) - Number(hasLed(a)))
    .map(({ host }) => host);
}
