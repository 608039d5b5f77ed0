// Which backups and kept disks an unfinished run still needs.

import { spell } from '../../engine/contract/next-command.js';
import { readJournal } from '../../engine/journal/read-journal.js';
import type { RunWithState } from '../../engine/journal/run-folder.js';
import { isOver } from '../../engine/journal/run-state.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { zookeeperLock } from '../../servers/actions/znodes/cluster-lock.js';
import type { DescribedCopy } from '../../servers/storage/copies/host-copies.js';
import { deadline } from '../cluster/cluster.js';
import type { OperationContext } from '../operate.js';

export interface UnfinishedRun {
  readonly run: string;
  /** In ms since 1970. Null: not known. */
  readonly startedAt: number | null;
  /** The copies that its journal names. Null: the journal is on another machine. */
  readonly named: readonly string[] | null;
}

export interface UnfinishedRuns {
  readonly runs: readonly UnfinishedRun[];
  /** Why a run of another machine can need any copy, a sentence each. */
  readonly doubts: readonly string[];
}

/** What the hosts and the ensemble show of runs. `recoveries`: the names in the marker files. */
interface RunSigns {
  readonly leader: string | null;
  readonly recoveries: readonly string[];
}

/** From the state folder, the lock of the cluster, and the marker files of recoveries. Read-only. */
export async function readUnfinishedRuns(
  { signal }: OperationContext,
  { cluster, history }: { readonly cluster: LiveCluster; readonly history: readonly RunWithState[] },
  { leader, recoveries }: RunSigns,
): Promise<UnfinishedRuns> {
  const lock =
    leader === null ? null : await zookeeperLock(cluster.reach, [leader]).holder(deadline(30_000, signal));
  const isForeign = (name: string): boolean => history.every(({ state }) => state.run !== name);
  const foreign = [...new Set(recoveries)].filter(isForeign);
  const holders = lock?.kind === 'held' && isForeign(lock.by.run) ? [lock.by] : [];
  // A run can't continue after a later one has finished.
  const recent = history.slice(history.findLastIndex(({ state }) => state.status === 'finished') + 1);
  return {
    runs: [
      ...(await Promise.all(recent.filter(({ state }) => !isOver(state)).map(ofJournal))),
      ...holders.map(({ run, since }) => ({ run, startedAt: Date.parse(since) || null, named: null })),
      ...foreign.map((run) => ({ run, startedAt: null, named: null })),
    ],
    doubts: [
      ...foreign.map(
        (run) => `The recovery ${run} of another machine is unfinished, and can have it as its source.`,
      ),
      ...(lock?.kind === 'unknown'
        ? [`A run can need it: the lock of the cluster was not read: ${lock.reason}.`]
        : []),
    ],
  };
}

async function ofJournal({ folder, state }: RunWithState): Promise<UnfinishedRun> {
  const journal = await readJournal(folder.journal);
  const records = journal.kind === 'read' ? journal.records : [];
  const kept = records.flatMap((record) => (record.kind === 'disk-kept' ? [record.kept.name] : []));
  const source = recoveryOf(state.plan)?.source;
  const named = source?.kind === 'backup' ? [...kept, source.run] : kept;
  return { run: state.run, startedAt: state.startedAt, named };
}

/** A run needs its own backup, its source, and each disk that it has kept. It keeps a disk before it journals that. Pure. */
export function runThatNeeds(
  { name, createdAt }: Pick<DescribedCopy, 'name' | 'createdAt'>,
  runs: readonly UnfinishedRun[],
): UnfinishedRun | undefined {
  return runs.find(
    ({ run, startedAt, named }) =>
      [run, `${run}.partial`, ...(named ?? [])].includes(name) ||
      (createdAt >= (startedAt ?? Infinity) && !name.endsWith('.deleted.partial')),
  );
}

/** How the operator ends that run. */
export function waysToEndRun({ run, named }: UnfinishedRun, clusterFile: string): readonly string[] {
  return [
    named === null
      ? '  Finish the run on the machine that has begun it.'
      : `  Finish the run: ${spell({ kind: 'resume', run })}`,
    `  Or give it up: ${spell({ kind: 'abandon', run }, clusterFile)}`,
  ];
}
