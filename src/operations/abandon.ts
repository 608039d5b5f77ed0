// `abandon`: ends a run that will not continue, and releases its lock on the cluster.

import * as z from 'zod';
import { clusterOptionFor, spell } from '../engine/contract/next-command.js';
import { readableRun, listRuns, runFolder } from '../engine/journal/run-folder.js';
import type { RunState } from '../engine/journal/run-state.js';
import { type AbandonPorts, abandonRun } from '../engine/lifecycle/abandon.js';
import { discardSeeds, type DiscardedSeed } from '../engine/lifecycle/remove-seeds.js';
import type { LiveCluster } from '../platforms/contract/live-cluster.js';
import { zookeeperLock } from '../servers/actions/znodes/cluster-lock.js';
import { pause } from '../remote/pause.js';
import { clearWrites } from '../servers/actions/znodes/write-probe-znodes.js';
import { removeUnbegun } from '../servers/restore/restore-leftovers.js';
import { cleanAfterRestore } from './recovery/ended-restores.js';
import { readCluster } from './cluster/cluster-file.js';
import { deadline, knownAddresses } from './cluster/cluster.js';
import { historyOfCluster, identityOf, runOfCluster } from './cluster/cluster-runs.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { badInput, type Failed, notAsExpected, ProblemError } from './problem.js';
import { didYouMean } from './suggestions.js';
import { clusterFileOfRun } from './trusted-files.js';
import { machinesNow } from '../engine/journal/moves.js';

/** The lock of a simulation ended with its process. */
const noLock: AbandonPorts['lock'] = {
  release: async () => ({ kind: 'not-held' }),
  holder: async () => ({ kind: 'free' }),
};

const requestSchema = z.strictObject({
  ...commonFields,
  run: lineSchema,
  /** The cluster file, for a run of another machine. */
  cluster: lineSchema.optional(),
  /** Also release the lock of a living process. */
  force: z.boolean().default(false),
});

type Ended =
  /** `state` is null for a run of another machine. */
  | { readonly kind: 'abandoned'; readonly state: RunState | null }
  /** The process of the run lives, and stops before its next change. Then the run can be abandoned. */
  | { readonly kind: 'lock-released' }
  | { readonly kind: 'already-over' }
  /** A restore whose process has died before its journal began. Its folder is removed. */
  | { readonly kind: 'never-begun' };

/** Abandons a run. Its changes of members stay, and its seeds are removed, as is what a restore has left. */
export function abandon(options: z.input<typeof requestSchema>, operator: Operator): Promise<Ended | Failed> {
  return operate(requestSchema, options, operator, abandonRequested);
}

async function abandonRequested(
  context: OperationContext,
  { run, cluster: clusterFile, force }: z.output<typeof requestSchema>,
): Promise<Ended> {
  const runs = await listRuns(context.home);
  const local = runs.includes(run) ? runFolder(context.home, run) : null;
  if (local !== null && (await removeUnbegun(local))) return { kind: 'never-begun' };
  const file = clusterFile ?? (local === null ? undefined : clusterFileOfRun(local));
  if (file === undefined)
    throw badInput(
      `There is no run ${run} in ${context.home}.${didYouMean(run, runs)}`,
      '  For a run of another machine, add --cluster FILE.',
    );
  const stored = local === null ? null : await readableRun(local);
  const cluster = stored?.purpose === 'simulation' ? null : await readCluster(file, context.signal);
  const isOfOther =
    cluster !== null &&
    clusterFile !== undefined &&
    stored?.purpose === 'apply' &&
    !(await hasRun(context, cluster, file, run));
  if (isOfOther) await requireLock(context, cluster, file, stored);
  const [folder, state] = isOfOther ? [null, null] : [local, stored];
  if (state !== null) cluster?.moves?.follow(machinesNow(state));
  const addresses = cluster === null ? [] : knownAddresses(cluster, state?.plan ?? null);
  const end = await abandonRun(
    {
      lock: cluster === null ? noLock : zookeeperLock(cluster.reach, addresses),
      now: () => Date.now(),
      by: context.by,
      force,
      sleep: pause,
      note: context.say,
      signal: deadline(30_000, context.signal),
    },
    folder,
    run,
  );
  switch (end.kind) {
    case 'in-use':
      throw new ProblemError({
        kind: 'run-active',
        by: end.by,
        advice: [
          `  Or release the lock, which also stops that process: succession runs --abandon ${run} --force${clusterOptionFor(clusterFile ?? '')}`,
        ],
      });
    case 'busy':
      throw new ProblemError({ kind: 'in-use', lines: [end.reason] });
    case 'unknown':
      throw notAsExpected(end.reason);
    case 'abandoned':
      if (end.was === 'live') return { kind: 'lock-released' };
      if (cluster !== null && folder !== null) await cleanAfterRestore(context, cluster, folder);
      if (end.was === 'over') return { kind: 'already-over' };
      if (cluster !== null) await clearWrites(cluster.reach, addresses, { run }, deadline(30_000));
      if (cluster !== null && state !== null) {
        const seeds = await discardSeeds(cluster.platformFor(state.observers), state, deadline(300_000));
        for (const line of seeds.flatMap((seed) => discardLines(seed, clusterFile ?? ''))) context.say(line);
      }
      return { kind: 'abandoned', state };
  }
}

function discardLines({ address, outcome, kept }: DiscardedSeed, clusterFile: string): readonly string[] {
  if (outcome.kind !== 'done')
    return [
      `The copy of the data on ${address} was not removed: ${outcome.reason}. Stop and disable the server there.`,
    ];
  if (kept === null) return [`The copy of the data on ${address} is removed. It never had a vote.`];
  const restore = { kind: 'restore-backup', run: kept.name, host: address, before: kept.before } as const;
  return [
    `The copy of the data on ${address} is kept, because it can have writes that the ensemble lacks: ${kept.reason}.`,
    `  To give it to all servers: ${spell(restore, clusterFile)}`,
    `  To free its space: ${spell({ kind: 'delete-backup', name: kept.name, host: address }, clusterFile)}`,
  ];
}

async function hasRun(
  { home }: OperationContext,
  cluster: LiveCluster,
  file: string,
  run: string,
): Promise<boolean> {
  const identity = identityOf(cluster, file);
  if ((await runOfCluster(home, identity, run)) !== null) return true;
  return (await historyOfCluster(home, identity)).some(({ folder }) => folder.run === run);
}

/**
 * Throws bad input unless the lock of `cluster` names this run of another cluster. Such a lock comes with the data when a
 * backup of that cluster is restored. It can be released, and the run stays as it is.
 */
async function requireLock(
  { signal }: OperationContext,
  cluster: LiveCluster,
  file: string,
  { run, clusterFile }: RunState,
): Promise<void> {
  const lock = await zookeeperLock(cluster.reach, knownAddresses(cluster, null)).holder(
    deadline(30_000, signal),
  );
  if (lock.kind === 'held' && lock.by.run === run) return;
  throw badInput(
    `Run ${run} has worked on other servers than those of ${file}. Its cluster file was ${clusterFile}. Nothing was changed.`,
    `  To abandon it on its own cluster, leave out --cluster: ${spell({ kind: 'abandon', run })}`,
  );
}
