import type { Command } from 'commander';
import { withLookout } from '../../clients/lookout.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { type ClusterStatus, clusterStatus, statusDocument } from '../../output/status/status.js';
import { skippingCluster } from '../../platforms/skip-unreachable.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { deadline, withTransport } from '../cluster/cluster.js';
import { clusterFile, clusterOption } from '../cluster/cluster-file.js';
import { observeCluster, readCluster, secondLookMs } from '../cluster/observe-cluster.js';
import { exitStatus } from '../exit-status.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { CommandContext, CommandHost } from '../terminal/terminal.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';

/** `succession status`: the state of a cluster. */
export function statusCommand(host: CommandHost): Command {
  return new EnvironmentCommand('status')
    .description(
      'Show id, role and epoch of each member, and how many failures the ensemble tolerates. For DC/OS also show Exhibitor, Mesos and the agents.',
    )
    .addOption(clusterOption())
    .example(
      'Show the leader and the failure tolerance, with succession.yaml in the current folder',
      'succession status',
    )
    .example(
      'Print the failure tolerance for a monitor',
      'succession status --cluster succession.yaml -o json | jq .failureTolerance',
    )
    .note('Exit status: 0 clients can write and the members agree; 5 otherwise, or not known.')
    .action(async (options: { cluster?: string }, command: Command) => {
      const context = host.context(command);
      await withLookout(deadline(60_000), async (lookout) => {
        const cluster = await readCluster(clusterFile(context, options.cluster), lookout);
        await printStatus(host, context, skippingCluster(cluster, lookout));
      });
    });
}

/** Observes a cluster and prints its state. Sets exit status 5 when clients can't write or members disagree. */
export async function printStatus(
  host: CommandHost,
  context: CommandContext,
  cluster: LiveCluster,
): Promise<void> {
  const signal = deadline(30_000);
  const { serviceStatus } = cluster;
  const observed = observeCluster(cluster);
  const [first, holder, services] = await Promise.all([
    observed,
    observed.then((snapshot) =>
      zookeeperLock(cluster.reach, sessionHosts(cluster, snapshot)).holder(deadline(3000)),
    ),
    serviceStatus && withTransport(cluster, (transport) => serviceStatus(transport, signal)),
  ]);
  const run = holder.kind === 'held' ? holder.by.run : null;
  const refusal = holder.kind === 'unknown' && holder.isRefused ? { lockRefusal: holder.reason } : {};
  const statusOf = (snapshot: ClusterSnapshot): ClusterStatus => ({
    ...clusterStatus(cluster.name, cluster.ensemble, snapshot, run, services),
    ...refusal,
  });
  let status = statusOf(first);
  if (status.conflicts.length > 0) {
    await pause(secondLookMs, signal);
    status = statusOf(await observeCluster(cluster));
  }
  printResult(context, status, viewsOf(statusDocument(status)));
  if (status.writes !== 'yes' || status.conflicts.length > 0) host.end(exitStatus.notAsExpected);
}

/** The members that can open a session. Each other one would cost the time limit of a connection. */
function sessionHosts({ ensemble }: LiveCluster, { services }: ClusterSnapshot): readonly string[] {
  return ensemble.flatMap(({ address }) => {
    const service = services.get(address);
    return service !== undefined &&
      (service.mode !== null || (service.isStatusUnknown === true && service.port === 'open'))
      ? address
      : [];
  });
}
