// `status`: the members of a cluster, their roles, and how many failures the ensemble tolerates.

import * as z from 'zod';
import { withReachabilityMonitor } from '../clients/reachability-monitor.js';
import { commandsAfterStatus } from '../output/status/next-commands.js';
import type { ClusterStatus } from '../output/status/status-schema.js';
import { isWorking } from '../output/status/verdict.js';
import { deadline, deepCheckLimitMs } from './cluster/cluster.js';
import { clusterFile, readClusterInOutage } from './cluster/cluster-file.js';
import { identityOf } from './cluster/cluster-runs.js';
import { localRuns, unlockedRecovery } from './cluster/local-runs.js';
import { readPortsStatus } from './cluster/read-ports-status.js';
import { readStatus } from './cluster/read-status.js';
import { asOpenRun } from './history/read-open-run.js';
import { commonFields, lineSchema, operate } from './operate.js';
import type { Operator } from './operator.js';
import { badInput, type Failed } from './problem.js';

const requestSchema = z.strictObject({
  ...commonFields,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
  /**
   * Instead of a cluster file: servers such as `zk1:2181,zk2:2181/kafka`. Only their client ports and admin servers are asked,
   * and nothing is written.
   */
  connectionString: z.string().optional(),
  /** Also verify the newest snapshot and the transaction logs of each member. */
  deep: z.boolean().default(false),
});

export type StatusOptions = z.input<typeof requestSchema>;

/**
 * `kind` is the exit status. `healthy`: clients can write, and the members agree, also in their data. `unhealthy` includes
 * that this is not known. A monitor should use `status.verdict`, which also counts defects, and stopped or unread members.
 */
export type StatusOutcome =
  { readonly kind: 'healthy' | 'unhealthy'; readonly status: ClusterStatus } | Failed;

/** Observes a cluster. It changes nothing, and does not wait long for hosts that are unreachable. */
export function status(options: StatusOptions = {}, operator: Operator = {}): Promise<StatusOutcome> {
  return operate(requestSchema, options, operator, async (context, request) => {
    if (request.connectionString !== undefined) {
      if (request.cluster !== undefined)
        throw badInput('`status` takes a connection string or a cluster file, but not both.');
      if (request.deep)
        throw badInput(
          '--deep reads the disks of the members, so it needs a cluster file instead of a connection string.',
          '  To write one: succession init HOST',
        );
      return outcomeOf(await readPortsStatus(request.connectionString, context.signal));
    }
    return withReachabilityMonitor(
      deadline(request.deep ? deepCheckLimitMs : 60_000, context.signal),
      async (monitor) => {
        const file = clusterFile(context, request.cluster);
        const cluster = await readClusterInOutage(context, file, monitor);
        const runs = localRuns(context, identityOf(cluster, file));
        const observed = await readStatus(cluster, {
          stop: context.signal,
          monitor,
          depth: request.deep ? 'every-disk' : 'quick',
          clusterFile: request.cluster,
          say: context.say,
          runs,
        });
        const run = observed.run ?? observed.change?.run;
        const state = await (run === undefined ? unlockedRecovery(runs) : runs.namedRun(run));
        const openRun = await asOpenRun(context.home, state);
        const found = openRun === null ? observed : { ...observed, openRun };
        const next = commandsAfterStatus(found, cluster.platform, request.cluster ?? '', cluster.startLine);
        return outcomeOf(next.length === 0 ? found : { ...found, next });
      },
    );
  });
}

function outcomeOf(found: ClusterStatus): StatusOutcome {
  return { kind: isWorking(found) ? 'healthy' : 'unhealthy', status: found };
}
