// After the engine has ended: the new members in the cluster file, the report, and the outcome.

import type { LockHolder } from '../../engine/contract/cluster-lock.js';
import type { Failure } from '../../engine/contract/failure.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import { isFailing, type RunState } from '../../engine/journal/run-state.js';
import type { LifecycleEnd } from '../../engine/lifecycle/lifecycle.js';
import { type Ensemble, sameEnsemble } from '../../model/ensemble.js';
import type { RunReport } from '../../output/report/report.js';
import { restartFactsOf } from '../../planner/work/stage-work.js';
import { loadClusterFile } from '../../platforms/read-cluster.js';
import {
  damagedJournalError,
  keepReport,
  noSuchRunError,
  readRun,
  reportOfRun,
} from '../history/run-report.js';
import type { OperationContext } from '../operate.js';

/** How an operation has left a run. `run` is the name for `resume` and `rollback`. */
export type RunOutcome = { readonly run: string } & (
  | { readonly kind: 'finished'; readonly report: RunReport; readonly state: RunState }
  /** The run has finished, but `status` says "Failing". `report.verdict` has the reasons. */
  | { readonly kind: 'failing'; readonly report: RunReport; readonly state: RunState }
  /** The operator has paused or aborted the run. It keeps the cluster's lock until it is continued. */
  | { readonly kind: 'paused'; readonly reason: string }
  /** A check or a step has failed. The run can be resumed or rolled back. */
  | {
      readonly kind: 'stopped';
      readonly failure: Failure;
      readonly report: RunReport;
      readonly state: RunState;
    }
  /** The cluster is not as the plan assumes. Nothing was changed. */
  | { readonly kind: 'refused'; readonly failure: Failure }
  /** Another process has taken the cluster's lock. This operation changed nothing after that. */
  | { readonly kind: 'lock-lost'; readonly failure: Failure }
  /** Another run, or another process of this run, holds the cluster's lock. Nothing was changed. */
  | { readonly kind: 'locked'; readonly by: LockHolder }
  /** Another operation on this machine drives the run. Nothing was changed. */
  | { readonly kind: 'busy' }
  /** The run had finished before, or was abandoned. */
  | { readonly kind: 'already-over'; readonly state: RunState }
  /** For `rollback`: the run has no incomplete change. */
  | { readonly kind: 'nothing-to-undo' }
  /** For `rollback`: the run was a recovery that had not stopped a server yet. It has ended. */
  | { readonly kind: 'recovery-given-up' }
);

/** Updates the cluster file after a finished run, keeps the report, and returns the outcome. */
export async function concludeRun(
  context: OperationContext,
  folder: RunFolder,
  end: LifecycleEnd,
): Promise<RunOutcome> {
  const { run } = folder;
  switch (end.kind) {
    case 'finished':
    case 'stopped': {
      const state = await readRun(folder);
      await updateClusterFile(context, folder, state);
      const report = await reportOfRun(folder, state);
      await keepReport(folder, report);
      return isFailing(state) ? { kind: 'failing', run, report, state } : { ...end, run, report, state };
    }
    case 'already-over':
      // The process of the run can have died between its last record and this update.
      await updateClusterFile(context, folder, end.state);
      return { ...end, run };
    case 'paused':
      return { kind: end.kind, reason: [end.reason, ...(end.seen ?? [])].join(': '), run };
    case 'refused':
    case 'lock-lost':
    case 'locked':
    case 'busy':
    case 'nothing-to-undo':
    case 'recovery-given-up':
      return { ...end, run };
    case 'no-such-run':
      throw noSuchRunError(run);
    case 'damaged':
      throw damagedJournalError(folder.journal, end.fault);
  }
}

/** The members in the cluster file when the run began. After an abandoned change, the plan can start from other ones. */
async function filedAtStart({ signal }: OperationContext, folder: RunFolder): Promise<Ensemble> {
  const copy = await loadClusterFile(folder.cluster);
  const cluster = copy.ok ? await copy.value.open(signal) : copy;
  return cluster.ok ? cluster.value.ensemble : [];
}

/**
 * Writes the new members or the new version of a finished `apply` into the operator's cluster file. A file
 * whose members have changed since the start of the run stays as it is.
 */
async function updateClusterFile(
  context: OperationContext,
  folder: RunFolder,
  state: RunState,
): Promise<void> {
  const { status, purpose, clusterFile, plan } = state;
  if (status !== 'finished' || purpose !== 'apply') return;
  const last = plan.stages.at(-1);
  const version = restartFactsOf(last).versions?.to;
  if (version === undefined && sameEnsemble(plan.from, plan.to)) return;
  const known = await loadClusterFile(clusterFile);
  if (!known.ok) return;
  const isUnchanged =
    known.value.hasMembers(plan.from) ||
    (!known.value.hasMembers(plan.to) && known.value.hasMembers(await filedAtStart(context, folder)));
  if (!isUnchanged) return;
  const updated = await (version === undefined
    ? known.value.updateMembers(clusterFile, plan.to)
    : known.value.updateVersion?.(clusterFile, version));
  if (updated === undefined) return;
  if (updated.ok)
    context.say(`${clusterFile} has the ${version === undefined ? 'new members' : `version ${version}`}.`);
  else
    for (const { place, message, remedy } of updated.faults)
      context.warn(`${place}: ${message}`, `  ${remedy}`);
}
