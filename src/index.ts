// The library: the operations of the command line, the planner, and the state of a run from its journal.
// See docs/reference/library.md.

import './platforms/registry.js';

export { parseAddressList, parseEnsemble, parseReplacement } from './model/address-sets/address-list.js';
export { parseAddress } from './model/address.js';
export type { Change } from './model/change.js';
export type { Address, Ensemble, IdPolicy, Member } from './model/ensemble.js';
export { sortedEnsemble } from './model/ensemble.js';
export type { Checked, Fault } from './model/fault.js';
export type { Alternative, Expected, Finding, Plan, Proof, Stage, Step } from './planner/plan.js';
export type { PlanResult } from './planner/request.js';
export type { JournalRecord } from './engine/journal/events.js';
// These also accept what programs for earlier releases pass, and return the fields that they read.
export { checkPlan, foldJournal, makePlan, planMarkdown, planText, readJournal } from './compat/library.js';
export type { Consents, PlanRequest, RunState } from './compat/library.js';

export { apply, type ApplyOptions, type ApplyOutcome } from './operations/apply.js';
export { listBackups, type ListBackupsOptions, type ListBackupsOutcome } from './operations/list-backups.js';
export type { BackupList, ListedBackup } from './output/recovery/backup-list.js';
export { backup, type BackupOptions, type BackupOutcome } from './operations/backup.js';
export { plan, type PlanOptions, type PlanOutcome } from './operations/plan.js';
export { restore, type RestoreOptions, type RestoreOutcome } from './operations/restore.js';
export { recover, type RecoverOptions, type RecoverOutcome } from './operations/recover.js';
export { rehearse, type RehearseOptions, type RehearseOutcome } from './operations/rehearse.js';
export { resume, type ResumeOptions, type ResumeOutcome, rollback } from './operations/resume.js';
export { status, type StatusOptions, type StatusOutcome } from './operations/status.js';
export {
  verifyBackup,
  type VerifyBackupOptions,
  type VerifyBackupOutcome,
} from './operations/verify-backup.js';
export { verify, type VerifyOptions, type VerifyOutcome } from './operations/verify.js';
export type { Confirmation, OperationEvent, Operator, Review } from './operations/operator.js';
export type { Failed, Problem } from './operations/problem.js';
export type { RunOutcome } from './operations/run/conclude-run.js';
