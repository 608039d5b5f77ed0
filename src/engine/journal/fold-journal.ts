// Computes the state of a run from its journal. The work is linear in the number of records.

import { endingWith, withoutMembers } from '../../planner/lost-members.js';
import {
  type ApprovalState,
  isUnderWay,
  type RecordOf,
  type RunState,
  type StageProgress,
  type StepState,
  type TaskState,
} from './run-state.js';
import type { GivenUp, JournalRecord, LoadedList } from './events.js';
import { isSoakRequest } from './soak-state.js';
import { isSameStep, unneededSteps } from './unneeded-steps.js';

type Writable<Value> = { -readonly [Key in keyof Value]: Value[Key] };

interface StageDraft extends Writable<Omit<StageProgress, 'steps'>> {
  steps: StepState[];
}

/** A state that the records change in place. Copying the state for each record would take quadratic time. */
interface Draft extends Writable<
  Omit<RunState, 'stages' | 'tasks' | 'approvals' | 'reseeds' | 'deviations'>
> {
  stages: StageDraft[];
  tasks: Map<string, TaskState & { readonly agentResults: TaskState['agentResults'][number][] }>;
  approvals: Map<string, ApprovalState>;
  reseeds: RunState['reseeds'][number][];
  deviations: RunState['deviations'][number][];
}

/**
 * The state after one more record. For the first record, `state` is null.
 *
 * @throws Error if the first record is not `run-started`.
 */
export function applyRecord(state: RunState | null, record: JournalRecord): RunState {
  return stateOf(advance(state && draftOf(state), record));
}

/**
 * The state after all `records`, or null for an empty journal. If the records continue a journal, `before` is
 * the state of its earlier part. Throws as {@link applyRecord} does.
 */
export function foldJournal(
  records: readonly JournalRecord[],
  before: RunState | null = null,
): RunState | null {
  const known = before === null ? folded.get(records) : undefined;
  if (known?.records === records.length) return known;
  let draft = before && draftOf(before);
  for (const record of records) draft = advance(draft, record);
  const state = draft && stateOf(draft);
  if (before === null && state !== null) folded.set(records, state);
  return state;
}

/**
 * The results of earlier folds. `readJournal` returns the same array for as long as the file is unchanged.
 */
const folded = new WeakMap<readonly JournalRecord[], RunState>();

function draftOf(state: RunState): Draft {
  return {
    ...state,
    stages: state.stages.map((stage) => ({ ...stage, steps: [...stage.steps] })),
    tasks: new Map(state.tasks.map((task) => [task.id, { ...task, agentResults: [...task.agentResults] }])),
    approvals: new Map(state.approvals.map((approval) => [approval.id, approval])),
    reseeds: [...state.reseeds],
    deviations: [...state.deviations],
  };
}

function stateOf(draft: Draft): RunState {
  return { ...draft, tasks: [...draft.tasks.values()], approvals: [...draft.approvals.values()] };
}

function advance(draft: Draft | null, record: JournalRecord): Draft {
  const at = Date.parse(record.at);
  if (record.kind === 'run-started') return beginRun(record, at);
  if (draft === null) throw new Error(`a journal begins with run-started, this one with ${record.kind}`);
  const passedMs = Math.max(0, at - draft.lastAt - (record.clockSetMs ?? 0));
  const stage = draft.stages.at(-1);
  if (stage?.endedAt === null) stage.tookMs += passedMs;
  applyEvent(draft, record, at);
  draft.lastAt = at;
  draft.tookMs += passedMs;
  draft.records += 1;
  return draft;
}

function beginRun(record: RecordOf<'run-started'>, at: number): Draft {
  const { run, purpose, cluster, clusterFile, by, plan, settings } = record;
  const { observers = [], simulation = null, options = null, approvals: approvalScope = null } = record;
  return {
    run,
    purpose,
    cluster,
    clusterFile,
    by,
    plan,
    settings,
    observers,
    options,
    simulation,
    approvalScope,
    undoes: null,
    lost: [],
    missedTarget: null,
    isOutageAccepted: false,
    status: 'running',
    startedAt: at,
    lastAt: at,
    tookMs: 0,
    resumes: 0,
    stages: [],
    tasks: new Map(),
    approvals: new Map(),
    reseeds: [],
    loaded: [],
    deviations: [],
    failure: null,
    serversAtStop: [],
    verifiedWrites: null,
    records: 1,
  };
}

type LaterRecord = Exclude<JournalRecord, { readonly kind: 'run-started' }>;

function finish(draft: Draft, { verdict }: RecordOf<'run-finished'>): void {
  if (verdict) draft.verdict = verdict;
  draft.serversAtStop = verdict?.servers ?? [];
  setStatus(draft, 'finished');
}

function applyEvent(draft: Draft, record: LaterRecord, at: number): void {
  const stage = draft.stages.at(-1);
  const steps = stage?.steps ?? [];
  switch (record.kind) {
    case 'run-resumed':
      setStatus(draft, 'running', null);
      draft.resumes += 1;
      draft.options = record.options ?? draft.options;
      return interrupt(steps, draft.lastAt);
    case 'stage-started':
      draft.stages.push(beginStage(record, at));
      return recordLoadedLists(draft, record.loaded);
    case 'step-intent':
      interrupt(steps, at);
      steps.push(beginStep(record, draft.resumes, at));
      return recordLoadedLists(draft, record.loaded);
    case 'step-acted': {
      const { id, result, evidence, remedy } = record;
      const ending = { result, evidence, ...(remedy !== undefined && { remedy }) };
      return editStep(steps, id, ({ startedAt }) => ({ ...ending, actedMs: at - startedAt }));
    }
    case 'step-done': {
      const { id, tookMs, heldMs, gate } = record;
      editStep(steps, id, () => ({ interruptedAt: null, done: { at, tookMs, heldMs, gate } }));
      return recordLoadedLists(draft, record.loaded);
    }
    case 'approval-requested':
      return ask(draft.approvals, record, at);
    case 'approval-given': {
      const { id, by, via, from } = record;
      return edit(draft.approvals, id, { isOpen: false, given: { by, via, from, at } });
    }
    case 'task-intent':
    case 'agents-listed':
    case 'agent-ended':
    case 'task-acted':
    case 'task-done':
      // A task that goes on no longer waits for the answer to its question.
      withdraw(draft.approvals, ({ task }) => task === record.id);
      return applyTaskEvent(draft.tasks, record, at);
    case 'reseed':
      draft.reseeds.push({ stage: record.stage, host: record.host });
      draft.deviations.push(record);
      return;
    case 'steps-reordered':
      return recordOtherSteps(draft, record);
    case 'fewer-faults-tolerated':
    case 'mesos-restart':
      draft.deviations.push(record);
      return;
    case 'stage-done':
      if (stage === undefined) return;
      stage.endedAt = at;
      stage.epochAfter = record.epoch;
      return;
    case 'process-read':
      draft.processes = [...(draft.processes ?? []), record];
      return;
    case 'disk-kept':
      if (record.afterLoss) draft.keptAfterLoss = [...(draft.keptAfterLoss ?? []), record.kept.host];
      return;
    case 'seeds-given-up':
      return;
    case 'members-given-up':
      return giveUpMembers(draft, record);
    case 'rollback-started':
      draft.options = record.options ?? draft.options;
      withdraw(draft.approvals, isSoakRequest);
      return beginRollback(draft, record, at);
    case 'run-paused':
      return setStatus(draft, 'paused');
    case 'run-stopped':
      draft.serversAtStop = record.servers ?? record.failure.servers ?? [];
      return setStatus(draft, 'stopped', record.failure);
    case 'writes-verified':
      draft.verifiedWrites = { acknowledged: record.acknowledged, members: record.members };
      return;
    case 'run-finished':
      return finish(draft, record);
    case 'run-abandoned':
      return setStatus(draft, 'abandoned');
  }
}

type TaskRecord = RecordOf<'task-intent' | 'agents-listed' | 'agent-ended' | 'task-acted' | 'task-done'>;

function applyTaskEvent(tasks: Draft['tasks'], record: TaskRecord, at: number): void {
  const { id } = record;
  switch (record.kind) {
    case 'task-intent': {
      const { task: kind, place, part = null, sentence } = record;
      // After a `resume` the task begins again. It keeps what earlier processes recorded about agents.
      const { agents = null, agentResults = [], addedAgents = [], hasFailed = false } = tasks.get(id) ?? {};
      const open = { addedAgents, hasFailed, startedAt: at, result: null, done: null };
      return putLast(tasks, { id, kind, place, part, sentence, agents, agentResults, ...open });
    }
    case 'agents-listed':
      return edit(tasks, id, { addedAgents: (tasks.get(id)?.addedAgents ?? []).concat(record.added ?? []) });
    case 'agent-ended': {
      const { agent, result, seen, remedy, isReached, lostTasks } = record;
      tasks
        .get(id)
        ?.agentResults.push({ agent, result, seen, remedy, isReached, tasks: record.tasks, lostTasks });
      return edit(tasks, id, { hasFailed: false });
    }
    case 'task-acted': {
      const { result, agents = null } = record;
      return edit(tasks, id, { result, agents, hasFailed: result === 'failed' });
    }
    case 'task-done': {
      const { tookMs, evidence, outputs, agents, ignoredBy } = record;
      const done = { at, tookMs, evidence, outputs, ignoredBy };
      return edit(tasks, id, { done, ...(agents === undefined ? {} : { agents }) });
    }
  }
}

function recordOtherSteps(draft: Draft, record: RecordOf<'steps-reordered'>): void {
  const stage = draft.stages.at(-1);
  const unneeded = unneededSteps(record);
  if (unneeded === null) draft.deviations.push(record);
  if (stage === undefined) return;
  // A fence is never left out for another reason, also not if the other steps have a new order.
  const fences = record.planned.filter(
    (step) => step.kind === 'fence' && !record.remaining.some((other) => isSameStep(step, other)),
  );
  const added = (unneeded ?? fences).filter(
    (step) => !stage.unneeded.some((other) => isSameStep(step, other)),
  );
  // A step can become necessary again.
  const kept = stage.unneeded.filter((step) => !record.remaining.some((other) => isSameStep(step, other)));
  stage.unneeded = [...kept, ...added.map((step) => ({ ...step, after: stage.steps.length }))];
}

function ask(approvals: Draft['approvals'], record: RecordOf<'approval-requested'>, at: number): void {
  const { id, subject, question, about, until, task } = record;
  const request = { id, subject, question, about, until, ...(task === undefined ? {} : { task }) };
  // A quiet time that is asked for again has not begun again.
  const before = approvals.get(id);
  const requestedAt = until !== undefined && before?.until === until ? before.requestedAt : at;
  putLast(approvals, { ...request, requestedAt, isOpen: true, given: null });
}

/** Removes these requests, unless they have an answer. */
function withdraw(approvals: Draft['approvals'], isMeant: (approval: ApprovalState) => boolean): void {
  for (const approval of approvals.values())
    if (approval.given === null && isMeant(approval)) approvals.delete(approval.id);
}

function setStatus(draft: Draft, status: RunState['status'], failure = draft.failure): void {
  if (status === 'running') draft.serversAtStop = [];
  for (const { id, isOpen } of draft.approvals.values())
    if (isOpen === true) edit(draft.approvals, id, { isOpen: false });
  draft.status = status;
  draft.failure = failure;
}

/** The state that a record `members-given-up` would lead to. */
export function withMembersGivenUp(state: RunState, givenUp: GivenUp): RunState {
  const draft = draftOf(state);
  giveUpMembers(draft, givenUp);
  return stateOf(draft);
}

function giveUpMembers(draft: Draft, { members, stage, acceptsOutage }: GivenUp): void {
  const addresses = members.map(({ address }) => address);
  const plan = withoutMembers(draft.plan, stage, addresses);
  if (plan.stages.length < draft.plan.stages.length) draft.missedTarget ??= draft.plan.to;
  draft.plan = plan;
  draft.lost = [...draft.lost.filter(({ address }) => !addresses.includes(address)), ...members];
  draft.isOutageAccepted ||= acceptsOutage;
  // No task waits for an observer that did not serve.
  draft.observers = draft.observers.map((observer) =>
    addresses.includes(observer.address) ? { ...observer, served: false } : observer,
  );
}

function beginRollback(
  draft: Draft,
  { undoes, stage: back }: RecordOf<'rollback-started'>,
  at: number,
): void {
  draft.plan = endingWith(draft.plan, [...draft.plan.stages.filter((stage) => stage.number <= undoes), back]);
  draft.undoes = undoes;
  setStatus(draft, 'running', null);
  // The stage after `undoes` can have begun, but then it has only seeded new members. It is dropped, because
  // the stage of the rollback gets its number.
  draft.stages = draft.stages.filter((stage) => stage.number <= undoes);
  for (const stage of draft.stages) stage.endedAt ??= at;
}

/** Keeps one list for each host: that of the newest process there. */
function recordLoadedLists(draft: Draft, lists: readonly LoadedList[] = []): void {
  const others = draft.loaded.filter((known) => !lists.some(({ address }) => address === known.address));
  draft.loaded = [...others, ...lists];
}

function beginStage(record: RecordOf<'stage-started'>, startedAt: number): StageDraft {
  const { stage, epoch, leader, servers } = record;
  const gate = { leader, epoch, servers };
  const open = { endedAt: null, tookMs: 0, epochAfter: null, steps: [], unneeded: [] };
  return { number: stage, startedAt, epochBefore: epoch, gate, ...open };
}

function beginStep(
  { step, proof, instance }: RecordOf<'step-intent'>,
  resumes: number,
  startedAt: number,
): StepState {
  const open = { result: null, actedMs: null, evidence: [], interruptedAt: null, done: null };
  const found = instance === undefined ? {} : { instance };
  return { step, session: resumes, startedAt, proof: proof ?? null, ...found, ...open };
}

/** Marks the step that is under way as interrupted. Only the last step can be: each step interrupts it. */
function interrupt(steps: StepState[], at: number): void {
  const last = steps.at(-1);
  if (last !== undefined && isUnderWay(last)) steps[steps.length - 1] = { ...last, interruptedAt: at };
}

function editStep(steps: StepState[], id: string, part: (step: StepState) => Partial<StepState>): void {
  const index = steps.findLastIndex(({ step }) => step.id === id);
  const step = steps[index];
  if (step !== undefined) steps[index] = { ...step, ...part(step) };
}

/** Adds or replaces the value, and makes it the last one in the order of the map. */
function putLast<Value extends { readonly id: string }>(all: Map<string, Value>, value: Value): void {
  all.delete(value.id);
  all.set(value.id, value);
}

function edit<Value>(all: Map<string, Value>, id: string, part: Partial<Value>): void {
  const value = all.get(id);
  if (value !== undefined) all.set(id, { ...value, ...part });
}
