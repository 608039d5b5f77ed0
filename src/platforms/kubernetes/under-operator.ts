// A StatefulSet that an operator owns. A run needs that operator paused, and stops if it wakes or acts.
//
// The stop is not what keeps the writes: a held pod stays stopped whatever the operator does, a pod that it deletes keeps its
// claim, and `releasePod` starts no pod with another size or without its claim.

import type { Examination, ExamRequest } from '../../engine/contract/examination.js';
import type { Condition } from '../../engine/contract/expectation.js';
import type { Failure } from '../../engine/contract/failure.js';
import { defectProblem } from '../../engine/contract/host-problem.js';
import { memberFinding, type MemberFinding, worstFirst } from '../../engine/contract/member-checks.js';
import { failed } from '../../engine/contract/outcome.js';
import type { Outcome, Platform } from '../../engine/contract/platform.js';
import type { RunTasks, Task, TaskReading } from '../../engine/contract/task.js';
import type { IgnoredName } from '../../engine/contract/task-kinds.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { capital } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { resizeIn } from '../../planner/work/stage-work.js';
import type { LiveCluster } from '../contract/live-cluster.js';
import { afterFailure, type Unfinished, unfinished } from './actions/pod-context.js';
import { type ForeignChanges, foreignChanges } from './observe/foreign-changes.js';
import { instructionText, ownerWords, type Pause, pauseReader, type ReadPause } from './observe/operators.js';
import type { SetHosts } from './observe/set-hosts.js';

interface OwnedSet {
  readonly hosts: SetHosts;
  /** `the Kafka events`. */
  readonly owner: string;
  readonly readPause: ReadPause;
  readonly changes: ForeignChanges;
  /** Whether the operator is the reason for which this process stops. */
  hasStopped: boolean;
}

type Ignored = readonly IgnoredName[] | undefined;

/** Without an operator, `cluster` stays as it is. */
export function underOperator(hosts: SetHosts, cluster: LiveCluster): LiveCluster {
  const { owner } = hosts.found;
  if (owner === undefined) return cluster;
  const readPause = pauseReader(hosts.kubernetes, owner);
  const set = { hosts, owner: ownerWords(owner), readPause, changes: foreignChanges(), hasStopped: false };
  const { recovery } = cluster;
  return {
    ...cluster,
    platformFor: (observers, plan) => guardedPlatform(set, cluster.platformFor(observers, plan), plan),
    runTasks: (plan, observers) => guardedTasks(set, cluster.runTasks(plan, observers), plan),
    recovery:
      recovery &&
      (async (request, history, signal, say) => {
        const survey = await recovery(request, history, signal, say);
        if (survey.kind !== 'ready' || !request.isDryRun) return survey;
        const pause = await readPause(signal);
        const note = `${capital(stateWords(set, pause))}. Before the recovery, ${adviceInPlan}.`;
        return pause.state === 'paused' ? survey : { ...survey, notes: [note, ...survey.notes] };
      }),
  };
}

/** A note is broken into lines, so it has no command to copy. */
const adviceInPlan = 'pause it as `succession status` says, or add --ignore operator';

function stateWords({ owner }: OwnedSet, { state, evidence }: Pause): string {
  const verb = { paused: 'is paused', running: 'runs', unseen: 'may run', unanswered: 'may run' }[state];
  return `the operator of ${owner} ${verb}: ${evidence}`;
}

function isAccepted({ state }: Pause, ignored: Ignored): boolean {
  return state === 'paused' || ignored?.includes('operator') === true;
}

function refusal(set: OwnedSet, pause: Pause): Failure {
  const word = pause.state === 'running' ? 'if you know that it can’t act' : 'when it is paused';
  return {
    code: 'preflight',
    responsible: 'operator',
    message: `${stateWords(set, pause)} (operator-owned)`,
    seen: [],
    expected: 'an operator that is paused, so that it ends no pod during the run',
    next: [instructionText(pause.pause), `${word}, repeat the command with --ignore operator`],
  };
}

/** For a run that has stopped. */
function pauseRemedy(pause: Pause): string {
  const then = pause.state === 'running' ? '' : 'go on with --ignore operator, but first ';
  return pause.state === 'paused'
    ? 'find out who has done that, because the operator is paused'
    : `${then}${instructionText(pause.pause)}`;
}

async function whyNotNow(set: OwnedSet, ignored: Ignored, signal: AbortSignal): Promise<Unfinished | null> {
  const [answer, pause] = await Promise.all([set.hosts.view(signal, 0), set.readPause(signal)]);
  if (answer.kind === 'failed') return afterFailure(answer);
  const change = set.changes.in(answer.value);
  if (change !== null) return failed(change, pauseRemedy(pause));
  if (isAccepted(pause, ignored)) return null;
  return unfinished(
    pause.state === 'unanswered' ? 'unknown' : 'failed',
    stateWords(set, pause),
    pauseRemedy(pause),
  );
}

/** `work` can end `pods`. */
async function guarded(
  set: OwnedSet,
  pods: readonly Address[],
  { ignored, signal }: { readonly ignored?: Ignored; readonly signal: AbortSignal },
  work: () => Promise<Outcome>,
): Promise<Outcome> {
  const obstacle = await whyNotNow(set, ignored, signal);
  set.hasStopped = obstacle !== null;
  if (obstacle !== null) return obstacle;
  set.changes.lend(pods);
  const outcome = await work();
  if (outcome.kind === 'done') set.changes.takeBack(pods);
  return outcome;
}

function guardedPlatform(set: OwnedSet, platform: Platform, plan: Plan | undefined): Platform {
  const resizes = plan !== undefined && resizeIn(plan) !== undefined;
  return {
    ...platform,
    perform: (action, context) =>
      guarded(set, [action.address], context, () => platform.perform(action, context)),
    furtherConditions: async (moment, signal) => {
      const others = await platform.furtherConditions(moment, signal);
      return [...(await changeAlarms(set, signal)), ...others];
    },
    examine: async (request, signal) => {
      const examined = await platform.examine(request, signal);
      return resizes ? withoutResize(set, examined) : withPause(set, examined, request, signal);
    },
  };
}

/** The other conditions have just renewed the view, and wait if it has failed. */
async function changeAlarms(set: OwnedSet, signal: AbortSignal): Promise<readonly Condition[]> {
  const answer = await set.hosts.view(signal, Infinity);
  const seen = answer.kind === 'failed' ? null : set.changes.in(answer.value);
  if (seen === null) return [];
  set.hasStopped = true;
  return [
    {
      code: 'operator',
      label: 'no change by the operator',
      about: [],
      state: 'alarm',
      seen,
      failureCode: 'unexpected-configuration',
      remedy: pauseRemedy(await set.readPause(signal)),
    },
  ];
}

function withoutResize({ owner }: OwnedSet, examined: Examination): Examination {
  const seen = `the StatefulSet belongs to ${owner}, whose operator would undo a change of the size`;
  const finding = memberFinding('operator-owned', null, seen, `change the size in ${owner}`);
  return { ...examined, problems: [defectProblem(finding)] };
}

/** Only for `status`. A run has its own task. */
async function withPause(
  set: OwnedSet,
  examined: Examination,
  { plan, depth }: ExamRequest,
  signal: AbortSignal,
): Promise<Examination> {
  if (plan !== undefined || depth === 'causes' || depth === 'hosts') return examined;
  const findings = worstFirst([pauseFinding(set, await set.readPause(signal)), ...examined.checks.findings]);
  return { ...examined, checks: { ...examined.checks, findings } };
}

function pauseFinding(set: OwnedSet, pause: Pause): MemberFinding {
  const isPaused = pause.state === 'paused';
  const remedy = isPaused
    ? `when no run is open, ${instructionText(pause.start)}`
    : `before a restart, a rebuild or a recovery, ${instructionText(pause.pause)}`;
  const finding = memberFinding('operator-owned', null, stateWords(set, pause), remedy);
  return isPaused ? { ...finding, effect: 'advice' } : finding;
}

/** The tasks of a recovery that stop the pods, change their data, or let them start. */
const podTasks: ReadonlySet<Task['kind']> = new Set(['stop-all', 'replace-data', 'start-all']);

function guardedTasks(set: OwnedSet, tasks: RunTasks, plan: Plan): RunTasks {
  const pods = addressesIn(plan.to);
  const guardedTask = (task: Task): Task => ({
    ...task,
    perform: (context) => guarded(set, pods, context, () => task.perform(context)),
  });
  return {
    ...tasks,
    beforeRun: () => [pauseTask(set), ...tasks.beforeRun()],
    beforeStage: (stage) =>
      tasks.beforeStage(stage).map((task) => (podTasks.has(task.kind) ? guardedTask(task) : task)),
    // Nothing is wrong with the data then, and another recovery can give up writes.
    otherRecoveries: async (state) => (set.hasStopped ? [] : ((await tasks.otherRecoveries?.(state)) ?? [])),
    obstacle: async (ignored, signal) => {
      const pause = await set.readPause(signal);
      return isAccepted(pause, ignored) ? null : refusal(set, pause);
    },
  };
}

/** Journals how to start the operator again. */
function pauseTask(set: OwnedSet): Task {
  const check = async (ignored: Ignored, signal: AbortSignal): Promise<TaskReading> => {
    const pause = await set.readPause(signal);
    if (!isAccepted(pause, ignored)) return { kind: 'refused', failure: refusal(set, pause) };
    const evidence = [
      stateWords(set, pause),
      ...(pause.state === 'paused' ? [] : ['--ignore operator was given']),
    ];
    return { kind: 'done', evidence, outputs: { operatorStart: pause.start } };
  };
  return {
    id: 'operator',
    kind: 'preflight',
    sentence: 'check that the operator of the StatefulSet is paused',
    estimateMs: 500,
    check: ({ ignored, signal }) => check(ignored, signal),
    checkWithoutRun: async ({ signal }) => {
      const reading = await check([], signal);
      return reading.kind === 'refused'
        ? { ...reading, failure: { ...reading.failure, next: [adviceInPlan] } }
        : reading;
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}
