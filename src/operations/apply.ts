// `apply`: runs a change on a cluster.

import { resolve } from 'node:path';
import * as z from 'zod';
import { approvalScopes } from '../engine/contract/approvals.js';
import { withSyncTime } from '../engine/contract/settings.js';
import { longestSyncMs } from '../engine/observe/cluster-snapshot.js';
import { commonFields, lineSchema, operate } from './operate.js';
import type { Operator, Planned } from './operator.js';
import { changeFields } from './planning/change-request.js';
import { planInputSchema } from './planning/plan-file.js';
import { reviewChange } from './planning/review-change.js';
import type { Failed } from './problem.js';
import { concludeRun, type RunOutcome } from './run/conclude-run.js';
import { type Declined, hasConsent } from './run/consent.js';
import { announceRun, beginRun } from './run/drive-run.js';
import {
  clientsReadyField,
  ignoredKinds,
  ignoreField,
  notifyFields,
  productionLoad,
  taskLossField,
  giveUpDiskField,
} from './run/run-choices.js';
import { refuseObstacle } from './run/start-obstacle.js';
import { soakField, chosenSoakMs, withSoak } from './run/soak-option.js';
import { givenUpDisksIn } from './planning/given-up-disks.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...changeFields,
  ...notifyFields,
  ...ignoreField,
  ...taskLossField,
  ...clientsReadyField,
  ...giveUpDiskField,
  ...soakField,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
  /** The path of a plan file, or a plan. It is proved again. Without it, other fields name the change. */
  plan: planInputSchema.optional(),
  /** Return the plan, and change nothing. */
  dryRun: z.boolean().default(false),
  /** Save the members' data before the run. Default: true. */
  backup: z.boolean().default(true),
  /** Ask `operator.approve` before the run restarts the only member that the clients know. */
  askAboutClients: z.boolean().default(false),
  /** Wait for an approval before each stage, or before each step. */
  approve: z.enum(approvalScopes).optional(),
});

export type ApplyOptions = z.input<typeof requestSchema>;

/** `Planned`: no run has started, because of `dryRun` or because the plan has no stages. */
export type ApplyOutcome = RunOutcome | Planned | Declined | Failed;

/**
 * Plans a change or proves the given plan, asks `operator.confirm`, and runs the plan under the cluster's
 * lock. After a finished run, the cluster file has the new members.
 */
export function apply(options: ApplyOptions, operator: Operator = {}): Promise<ApplyOutcome> {
  return operate(requestSchema, options, operator, async (context, request): Promise<ApplyOutcome> => {
    const ignore = ignoredKinds(request.ignore);
    const soakMs = chosenSoakMs(request.soak);
    const change = await reviewChange(context, request);
    if (change.kind !== 'ready') return { ...change, plan: withSoak(change.plan, soakMs) };
    const { cluster, hostCheck } = change;
    const review = { ...change.review, plan: withSoak(change.review.plan, soakMs) };
    await refuseObstacle(cluster.runTasks(review.plan, change.observers), ignore, context.signal);
    if (!(await hasConsent(context, review))) return { kind: 'declined', review };

    const givenUpDisks = givenUpDisksIn(review.plan, request.giveUpDisk);
    const folder = await announceRun(context);
    const end = await beginRun(context, {
      purpose: 'apply',
      folder,
      plan: review.plan,
      settings: withSyncTime(cluster.settingsFor(review.plan), longestSyncMs(change.snapshot)),
      servers: { kind: 'live', cluster, observers: change.observers },
      choices: {
        backup: request.backup,
        ...(request.allowTaskLoss ? { allowTaskLoss: true } : {}),
        ...(request.clientsReady ? { clientsReady: true } : {}),
        ...(request.askAboutClients ? { askAboutClients: true } : {}),
        ...(givenUpDisks.length > 0 && { givenUpDisks }),
        ignore,
        load: productionLoad,
        notify: request,
      },
      clusterFile: resolve(change.file),
      hostCheck,
      approvals: request.approve,
    });
    return concludeRun(context, folder, end);
  });
}
