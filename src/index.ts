// The library: the planner, and the state of a run from its journal.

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
