// Abandons a run that will not continue, and releases its lock on the cluster.

import { readableRun, listRuns, runFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { type AbandonHost, abandonRun } from '../../engine/lifecycle/abandon.js';
import { removeSecondServers } from '../../engine/lifecycle/remove-seeds.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { clearWrites } from '../../platforms/zookeeper/platform.js';
import { pause } from '../../remote/pause.js';
import { deadline, knownAddresses, withTransport } from '../cluster/cluster.js';
import { readCluster } from '../cluster/observe-cluster.js';
import { badInput, CommandError, exitStatus } from '../exit-status.js';
import { didYouMean } from '../options/suggestions.js';
import type { CommandContext } from '../terminal/terminal.js';
import { drivenLines } from './finish-run.js';
import { clusterFileOfRun } from '../trusted-files.js';

/** The lock of a simulation ended with its process. */
const noLock: AbandonHost['lock'] = {
  release: async () => ({ kind: 'not-held' }),
  holder: async () => ({ kind: 'free' }),
};

/**
 * Abandons a run and prints the result.
 *
 * @param clusterFile for a run of another machine
 * @param force also release the lock of a live process
 */
export async function abandon(
  context: CommandContext,
  run: string,
  clusterFile: string | undefined,
  force: boolean,
): Promise<void> {
  const runs = await listRuns(context.home);
  const folder = runs.includes(run) ? runFolder(context.home, run) : null;
  const file = clusterFile ?? (folder === null ? undefined : clusterFileOfRun(folder));
  if (file === undefined)
    throw badInput(
      `There is no run ${run} in ${context.home}.${didYouMean(run, runs)}`,
      '  For a run of another machine, add --cluster FILE.',
    );
  const state = folder === null ? null : await readableRun(folder);
  const cluster = state?.purpose === 'simulation' ? null : await readCluster(file);
  const addresses = cluster === null ? [] : knownAddresses(cluster, state?.plan ?? null);
  const end = await abandonRun(
    {
      lock: cluster === null ? noLock : zookeeperLock(cluster.reach, addresses),
      now: context.terminal.now,
      by: context.by,
      force,
      sleep: pause,
      note: context.say,
      signal: deadline(30_000),
    },
    folder,
    run,
  );
  switch (end.kind) {
    case 'in-use':
      throw new CommandError(exitStatus.locked, [
        ...drivenLines(end.by, context.palette),
        `  Or release the lock, which also stops that process: succession runs --abandon ${run} --force`,
      ]);
    case 'busy':
      throw new CommandError(exitStatus.locked, [end.reason]);
    case 'unknown':
      throw new CommandError(exitStatus.notAsExpected, [end.reason]);
    case 'abandoned':
      if (end.was === 'live')
        return context.say(
          `The lock of the cluster is released. The process of run ${run} stops before its next change.`,
          `  Then abandon the run: succession runs --abandon ${run}`,
        );
      if (end.was === 'over') return context.say(`Run ${run} had ended already. It holds no lock.`);
      if (cluster !== null) await clearWrites(cluster.reach, addresses, { run }, deadline(30_000));
      if (cluster !== null && state !== null)
        await withTransport(cluster, (transport) =>
          removeSecondServers(cluster.platformOver(transport, state.observers), state, deadline(30_000)),
        );
      return context.say(`Run ${run} is abandoned. It holds no lock.`, ...leftovers(state));
  }
}

/** Changes that stay on the cluster. */
function leftovers(state: RunState | null): readonly string[] {
  if (state?.purpose !== 'apply') return [];
  const open = state.tasks.find(
    ({ kind, place }) =>
      kind === 'configure' &&
      !state.stages.some((stage) => stage.number === place.stage && stage.endedAt !== null),
  );
  return [
    '  Check the cluster with `succession status`.',
    ...(open === undefined
      ? []
      : [
          `  ${open.id} changed config.yaml on the bootstrap node. \`succession show ${state.run}\` names the backup.`,
        ]),
  ];
}
