// One session of a run on a cluster: for apply, resume, rollback and rehearse.

import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { SessionEnd, SessionHost } from '../../engine/lifecycle/lifecycle.js';
import type { RunSettings } from '../../engine/contract/settings.js';
import type { Plan } from '../../planner/plan.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { zookeeperWriteProbe } from '../../platforms/zookeeper/platform.js';
import { pause } from '../../remote/pause.js';
import { knownAddresses, withoutBackup, withTransport } from '../cluster/cluster.js';
import { recipientsOf } from '../options/run-options.js';
import { withProver } from '../proof-workers/prove-ahead.js';
import type { CommandContext } from '../terminal/terminal.js';
import { approvalChannel } from './approval-channel.js';
import { withLiveFile } from './live-file.js';
import { journalOptions, type RunChoices } from './run-choices.js';
import { withRunViews } from './run-views.js';

/** Options of a session. */
interface RunConditions extends Partial<RunChoices> {
  readonly load: RunChoices['load'];
  /** The operator knows that no other process drives the run. */
  readonly force?: boolean;
}

/** What a run works on. */
export interface RunSubject {
  readonly cluster: LiveCluster;
  readonly plan: Plan;
  readonly observers?: readonly KnownObserver[];
}

/** Connects the engine to the cluster and the terminal, and does `work`. */
export function executeRun(
  context: CommandContext,
  { cluster, plan, observers = [] }: RunSubject,
  folder: RunFolder,
  settings: RunSettings,
  { load, backup = true, ignore = [], notify = {}, force = false }: RunConditions,
  work: (host: SessionHost) => Promise<SessionEnd>,
): Promise<SessionEnd> {
  const { now } = context.terminal;
  const recipients = recipientsOf(notify, cluster.notify);
  return withTransport(cluster, (transport) => {
    const runTasks = (backup ? cluster : withoutBackup(cluster)).runTasks(transport, plan, observers);
    const writeProbe = zookeeperWriteProbe(cluster.reach, {
      run: folder.run,
      ledgerFile: folder.ledger,
      ...load,
    });
    return withRunViews(context, writeProbe, recipients, (terminalViews) =>
      withLiveFile(folder.live, { writeProbe, now }, terminalViews, (views) =>
        withProver((prover) =>
          work({
            ...views,
            ...prover,
            platform: cluster.platformOver(transport, observers),
            writeProbe,
            lock: zookeeperLock(cluster.reach, knownAddresses(cluster, plan)),
            ...(runTasks === null ? {} : { runTasks }),
            ignored: ignore,
            options: journalOptions({ backup, ignore, load, notify }),
            force,
            settings,
            now,
            elapsedMs: () => performance.now(),
            sleep: pause,
            approvalChannel: approvalChannel(context, folder),
            by: context.by,
          }),
        ),
      ),
    );
  });
}
