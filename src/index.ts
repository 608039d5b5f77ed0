// The library: the operations of the command line, the planner, and the state of a run from its journal.
// See docs/reference/library.md.

import './platforms/registry.js';

export { parseAddressList, parseEnsemble, parseReplacement } from './model/address-sets/address-list.js';
export { parseAddress } from './model/address.js';
export type { Change } from './model/change.js';
export type { Address, Ensemble, IdPolicy, Member } from './model/ensemble.js';
export { sortedEnsemble } from './model/ensemble.js';
export type { Checked, Fault } from './model/fault.js';
export type { Alternative, Consents, Expected, Finding, Plan, Proof, Stage, Step } from './planner/plan.js';
export { makePlan } from './planner/plan-change.js';
export type { PlanRequest, PlanResult } from './planner/request.js';
export type { JournalRecord } from './engine/journal/events.js';
export { foldJournal } from './engine/journal/fold-journal.js';
export { readJournal } from './engine/journal/read-journal.js';
export type { RunState } from './engine/journal/run-state.js';
export {
  checkStoredPlan as checkPlan,
  storedPlanMarkdown as planMarkdown,
  storedPlanText as planText,
} from './operations/stored-plans.js';

export { apply, type ApplyOptions, type ApplyOutcome } from './operations/apply.js';
export { listBackups, type ListBackupsOptions, type ListBackupsOutcome } from './operations/list-backups.js';
export type { BackupList, ListedBackup } from './output/recovery/backup-list.js';
export { backup, type BackupOptions, type BackupOutcome } from './operations/backup.js';
export { history, type HistoryOptions, type HistoryOutcome } from './operations/history.js';
export type { History } from './output/history/history-schema.js';
export { plan, type PlanOptions, type PlanOutcome } from './operations/plan.js';
export { restore, type RestoreOptions, type RestoreOutcome } from './operations/restore.js';
export { recover, type RecoverOptions, type RecoverOutcome } from './operations/recover.js';
export { rehearse, type RehearseOptions, type RehearseOutcome } from './operations/rehearse.js';
export { resume, type ResumeOptions, type ResumeOutcome, rollback } from './operations/resume.js';
export { status, type StatusOptions, type StatusOutcome } from './operations/status.js';
export { tree, type TreeOptions, type TreeOutcome } from './operations/tree.js';
export type { TreeSummary } from './output/tree/tree-schema.js';
export {
  verifyBackup,
  type VerifyBackupOptions,
  type VerifyBackupOutcome,
} from './operations/verify-backup.js';
export { verify, type VerifyOptions, type VerifyOutcome } from './operations/verify.js';
export type { Confirmation, OperationEvent, Operator, Review } from './operations/operator.js';
export type { Failed, Problem } from './operations/problem.js';
export type { RunOutcome } from './operations/run/conclude-run.js';
