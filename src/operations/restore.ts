// `restore`: puts the missing znodes of a subtree back while the ensemble serves.

import { resolve } from 'node:path';
import * as z from 'zod';
import type { Failure } from '../engine/contract/failure.js';
import { offer } from '../engine/contract/next-command.js';
import type { RunFolder } from '../engine/journal/run-folder.js';
import { isOver } from '../engine/journal/run-state.js';
import { plannedTasksOf } from '../engine/tasks/planned-tasks.js';
import { confirmedRisks } from '../planner/confirmed-risks.js';
import type { Plan } from '../planner/plan.js';
import { typedTimeLines } from '../planner/recovery/recovery-wording.js';
import { restorePlan } from '../planner/restore/restore-plan.js';
import type { Restore } from '../planner/restore/restore.js';
import type { LiveCluster } from '../platforms/contract/live-cluster.js';
import { restoreTasks } from '../servers/restore/restore-tasks.js';
import { saveRestore } from '../servers/restore/save-restore.js';
import { type ReadyRestore, type RestoreRequest, surveyRestore } from '../servers/restore/survey-restore.js';
import { clusterFile, readCluster } from './cluster/cluster-file.js';
import { identityOf } from './cluster/cluster-runs.js';
import { localRuns } from './cluster/local-runs.js';
import { within } from './cluster/cluster.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { AnnotatedPlan, Operator, Planned } from './operator.js';
import { type Failed, ProblemError, refuseIfAborted } from './problem.js';
import { restoreFields, restoreRequestOf } from './recovery/restore-fields.js';
import { sweepRestores } from './recovery/ended-restores.js';
import { restoreServersOf } from './recovery/restore-servers.js';
import { concludeRun, type RunOutcome } from './run/conclude-run.js';
import { type Declined, hasConsent } from './run/consent.js';
import { announceRun, beginRun } from './run/drive-run.js';
import { notifyFields, productionLoad } from './run/run-choices.js';
import { version } from './version.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...restoreFields,
  ...notifyFields,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
});

export type RestoreOptions = z.input<typeof requestSchema>;

/** `Planned`: no run has started, because of `dryRun` or because there is nothing to write. */
export type RestoreOutcome = RunOutcome | Planned | Declined | Failed;

/**
 * Reads a subtree from the members' history or from a backup, asks `operator.confirm`, and creates the znodes that are
 * missing. No server stops. The answer must accept the risk `restore`. `plan.restore` says what the run writes.
 */
export function restore(options: RestoreOptions, operator: Operator = {}): Promise<RestoreOutcome> {
  return operate(requestSchema, options, operator, async (context, fields): Promise<RestoreOutcome> => {
    const file = clusterFile(context, fields.cluster);
    const beganAt = Date.now();
    const cluster = await readCluster(file, context.signal);
    const prepared = await prepareRun(context, cluster, restoreRequestOf(fields, cluster, file, beganAt));
    if (prepared.kind !== 'saved') return prepared;
    const { folder, plan } = prepared;
    const end = await beginRun(context, {
      purpose: 'apply',
      folder,
      plan,
      settings: cluster.settingsFor(plan),
      servers: { kind: 'live', cluster, observers: [] },
      choices: { backup: true, ignore: [], load: productionLoad, notify: fields },
      clusterFile: resolve(file),
    });
    return concludeRun(context, folder, end);
  });
}

/** The values are on the disk when it returns, and no longer in the memory. */
async function prepareRun(
  context: OperationContext,
  cluster: LiveCluster,
  request: RestoreRequest,
): Promise<Planned | Declined | { readonly kind: 'saved'; readonly folder: RunFolder; readonly plan: Plan }> {
  const ready = await readyRestore(context, cluster, request);
  const plan = planOf(cluster, ready.restore);
  const annotated: AnnotatedPlan = { plan, notes: ready.notes, assumesHealth: false };
  if (ready.restore.transactions === 0) return { kind: 'nothing-to-do', ...annotated };
  if (request.isDryRun === true) return { kind: 'planned', ...annotated };
  const review = { ...annotated, cluster: cluster.name, risks: confirmedRisks(plan) };
  if (!(await hasConsent(context, review))) return { kind: 'declined', review };
  await sweepRestores(context);
  const folder = await announceRun(context);
  await saveRestore(folder.path, ready, context.say).catch((error: unknown) => {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    const lines = [
      `The restore has not begun, because it can't copy the znodes into ${context.home}: ${error.message}`,
      '  Make room on that disk of this machine, or name another folder with --home. Then repeat the command.',
    ];
    throw new ProblemError({ kind: 'interrupted', lines });
  });
  return { kind: 'saved', folder, plan };
}

/** Large disks take long to read. Each question to a host has a shorter limit of its own. */
const surveyLimitMs = 24 * 3_600_000;

/** Throws with the cause and the next step if the restore can't start. */
async function readyRestore(
  { signal: stop, say, home }: OperationContext,
  cluster: LiveCluster,
  request: RestoreRequest,
): Promise<ReadyRestore> {
  const site = {
    ...cluster.serversFor(request.source),
    platform: cluster.platformFor([]),
    reach: cluster.reach,
    say,
  };
  const survey = await within(surveyLimitMs, stop, (signal) => surveyRestore({ ...site, signal }, request));
  refuseIfAborted(stop);
  if (survey.kind !== 'refused') return survey;
  const seen = [...typedTimeLines(request.source.before, Date.now()), ...survey.failure.seen];
  throw new ProblemError({
    kind: 'not-ready',
    failure: await withOpenRestore({ home }, cluster, request, { ...survey.failure, seen }),
  });
}

/** The znodes of a half-done restore can refuse another one, and only that run has their key. */
async function withOpenRestore(
  context: Pick<OperationContext, 'home'>,
  cluster: LiveCluster,
  { clusterFile: file }: RestoreRequest,
  failure: Failure,
): Promise<Failure> {
  const newest = await localRuns(context, identityOf(cluster, file)).newestRun();
  if (newest?.plan.restore === undefined || isOver(newest)) return failure;
  const first = `the restore of ${newest.plan.restore.to} is unfinished, which can be the cause. Finish it first`;
  return { ...failure, next: [], commands: [offer({ kind: 'resume', run: newest.run }, first)] };
}

function planOf(cluster: LiveCluster, planned: Restore): Plan {
  const { name, platform, idPolicy, zookeeperVersion: zookeeper, ensemble: from } = cluster;
  const about = { createdBy: `succession ${version}`, cluster: name, platform, idPolicy, zookeeper, from };
  const tasks = restoreTasks(restoreServersOf(cluster, from), planned, '');
  return { ...restorePlan(about, planned), plannedTasks: plannedTasksOf(tasks, []) };
}
