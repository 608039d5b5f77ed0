// The commands that lead on when a recovery can't continue. A recovery has no rollback: another one replaces it.

import type { Failure } from '../../engine/contract/failure.js';
import type { RunTasks } from '../../engine/contract/task.js';
import { addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { isUsable } from '../../planner/recovery/choose-disk.js';
import type { Recovery, PastMoment } from '../../planner/recovery/recovery.js';
import { replacementsIn } from '../../planner/recovery/recovery-plan.js';
import {
  recoverCommandLine,
  type RecoveryRequest,
  wantedSourceOf,
  type WantedSource,
  withFurtherGone,
} from './recovery-request.js';
import type { RecoverySite } from './recovery-site.js';

/** The request that has led to this plan. */
export function requestOf(plan: Plan, { gone, source }: Recovery, clusterFile: string): RecoveryRequest {
  return {
    clusterFile,
    gone,
    replacements: replacementsIn(plan),
    source: wantedSourceOf(source),
    takesOver: [],
    overrides: [],
  };
}

/** Asks each host, so that the command leaves out those that were lost during the recovery. Read-only. */
export async function otherRecoveries(
  site: RecoverySite,
  plan: Plan,
  recovery: Recovery,
  { run, clusterFile, tasks, signal }: Parameters<NonNullable<RunTasks['otherRecoveries']>>[0],
): Promise<NonNullable<Failure['commands']>> {
  const all = new Set([...recovery.survivors, ...addressesIn(plan.to, plan.observers?.to ?? [])]);
  const lost = await site.lostAmong([...all], signal);
  const first = requestOf(plan, recovery, clusterFile);
  const command = (source: WantedSource): string =>
    recoverCommandLine(withFurtherGone({ ...first, source }, lost));
  const condition = lost.length === 0 ? '' : `, only if ${formatList(lost)} will never return`;
  const again = (source: WantedSource) => ({
    command: command(source),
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
  const formerDisks = recovery.disks.flatMap((disk) =>
    isUsable(disk) && !lost.includes(disk.host)
      ? [
          {
            command: command(kept(disk.host)),
            purpose: `use the data that ${disk.host} had before this recovery${condition}`,
          },
        ]
      : [],
  );
  const next = again(hasStarted ? { kind: 'best-disk' } : sameData);
  return [next, ...formerDisks.filter((other) => other.command !== next.command)];
}
