// `recover`: brings back an ensemble that has lost its quorum, or restores a backup.

import { resolve } from 'node:path';
import * as z from 'zod';
import { confirmedRisks } from '../planner/confirmed-risks.js';
import type { LiveCluster } from '../platforms/contract/live-cluster.js';
import type { RecoveryRequest } from '../servers/recovery/recovery-request.js';
import { clusterFile, readClusterInOutage } from './cluster/cluster-file.js';
import { identityOf } from './cluster/cluster-runs.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator, Planned } from './operator.js';
import { namesOf } from './planning/full-names.js';
import type { Failed } from './problem.js';
import { localHistory } from './recovery/local-history.js';
import { type PlannedRecovery, planRecovery } from './recovery/plan-recovery.js';
import { lostHostsOf, recoveryFields, sourceOf } from './recovery/recovery-fields.js';
import { concludeRun, type RunOutcome } from './run/conclude-run.js';
import { type Declined, hasConsent } from './run/consent.js';
import { announceRun, beginRun } from './run/drive-run.js';
import { notifyFields, productionLoad } from './run/run-choices.js';
import { refuseObstacle } from './run/start-obstacle.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...recoveryFields,
  ...notifyFields,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
  /** `operator`: go on although the operator of the StatefulSet is not seen to be paused. */
  ignore: z.array(z.literal('operator')).readonly().default([]),
  /** Return the plan, and change nothing. */
  dryRun: z.boolean().default(false),
});

export type RecoverOptions = z.input<typeof requestSchema>;

/** `Planned`: no run has started, because of `dryRun`. */
export type RecoverOutcome = RunOutcome | Planned | Declined | Failed;

/**
 * Reads the disks of the survivors, asks `operator.confirm`, and gives the same data to all servers. Writes can be
 * lost, so the answer must accept the risk `recovery`. After a finished run, the cluster file has the new members.
 */
export function recover(options: RecoverOptions, operator: Operator = {}): Promise<RecoverOutcome> {
  return operate(requestSchema, options, operator, async (context, fields): Promise<RecoverOutcome> => {
    const beganAt = Date.now();
    const file = clusterFile(context, fields.cluster);
    const described = await readClusterInOutage(context, file);
    const request = recoveryRequestOf(fields, described, file, beganAt);
    const history = await localHistory(context.home, identityOf(described, file));
    const planned = await planRecovery(context, described, request, history);
    const annotated = { plan: planned.plan, notes: planned.notes, assumesHealth: false };
    if (fields.dryRun) return { kind: 'planned', ...annotated };
    const review = { ...annotated, cluster: planned.cluster.name, risks: confirmedRisks(planned.plan) };
    await refuseObstacle(planned.cluster.runTasks(planned.plan, []), fields.ignore, context.signal);
    if (!(await hasConsent(context, review))) return { kind: 'declined', review };
    return runRecovery(context, planned, fields, file);
  });
}

type Fields = z.output<typeof requestSchema>;

/** Throws bad input if the options contradict each other. */
function recoveryRequestOf(
  fields: Fields,
  described: LiveCluster,
  file: string,
  beganAt: number,
): RecoveryRequest {
  const names = namesOf(described);
  return {
    ...lostHostsOf(fields, names),
    source: sourceOf(fields, names, beganAt),
    takesOver: fields.takeOver,
    sessions: fields.sessions,
    isDryRun: fields.dryRun,
    overrides: [
      ...(fields.allowDamagedSource ? (['--allow-damaged-source'] as const) : []),
      ...(fields.ignoreLogs ? (['--ignore-logs'] as const) : []),
    ],
    clusterFile: file,
  };
}

/** `recoveryTasks` lists what the run does on the hosts. */
async function runRecovery(
  context: OperationContext,
  { cluster, plan }: PlannedRecovery,
  fields: Fields,
  file: string,
): Promise<RunOutcome> {
  const folder = await announceRun(context);
  const end = await beginRun(context, {
    purpose: 'apply',
    folder,
    plan,
    settings: cluster.settingsFor(plan),
    servers: { kind: 'live', cluster, observers: [] },
    choices: { backup: true, ignore: fields.ignore, load: productionLoad, notify: fields },
    clusterFile: resolve(file),
  });
  return concludeRun(context, folder, end);
}
