// Takes one step of a stage, with journal records before and after the action.

import { startOnlyWithData } from '../../model/empty-servers.js';
import { type Address, idOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { predictStep } from '../../planner/predict/predict.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { PauseWatch } from '../../time/pause-watch.js';
import { actionFor } from './action-for.js';
import { evidenceOf, outputsOf } from '../tasks/run-tasks.js';
import type { EngineHost } from '../run/run.js';
import { stampOf } from '../contract/action.js';
import type { Failure } from '../contract/failure.js';
import { reseedsOf } from './reseed.js';
import type { GateResult } from '../gate/wait-for-gate.js';
import type { LoadedList, StepProof } from '../journal/events.js';
import type { RunState, StepState } from '../journal/run-state.js';
import { observeServices, servingOf } from '../observe/cluster-snapshot.js';
import { reseedStamp } from '../observe/stage-state.js';

function stampFor(state: RunState, stage: Stage, address: Address): string {
  const stamp = stampOf(state.run, stage.number);
  return reseedsOf(state, stage).includes(address) ? reseedStamp(stamp) : stamp;
}

/** How often one process takes the same step on one host, whatever the outcome was. */
const MAX_TRIES = 3;

/** The steps of this stage since the run was started or resumed. */
function stepsOfSession(state: RunState, stage: Stage): readonly StepState[] {
  const steps = state.stages.find((begun) => begun.number === stage.number)?.steps ?? [];
  return steps.filter(({ session }) => session === state.resumes);
}

/** How often one process restarts leaders to move the leadership. */
const MAX_RESTARTS = 5;

function leaderNotMoving({ host }: PlannedStep): Failure {
  return {
    code: 'no-schedule',
    responsible: 'cluster',
    message: `the leader can’t be moved: servers were restarted ${MAX_RESTARTS} times, and now ${host} leads`,
    seen: [`${host} leads, and members with the new server list can't follow it`],
    expected: 'a leader that stays and keeps its id',
    next: ['resume: the run then tries again'],
  };
}

function endless({ kind, host }: PlannedStep, tries: readonly StepState[]): Failure {
  return {
    code: 'action-failed',
    responsible: 'cluster',
    message: `${kind} ${host} was tried ${tries.length} times, but ${host} does not show its result`,
    seen: tries.map(({ step, result }) => `${step.id} ${kind} ${host}: ${result ?? 'unknown'}`),
    expected: `${host} keeps the state after ${kind}`,
    next: [`read the log of the server on ${host} and correct what it reports`],
  };
}

/** The operator agreed to the outages of the plan, stage by stage. For a rollback, an incomplete state would be worse. */
export function acceptsOutage({ undoes }: RunState, { fullStop, steps }: Stage): boolean {
  return fullStop || steps.some((planned) => planned.failureTolerance < 0) || undoes !== null;
}

/** Why the first step of `schedule` must not be taken; null: it can be. */
export function objection(
  host: EngineHost,
  stage: Stage,
  step: PlannedStep,
  schedule: readonly PlannedStep[],
): Failure | null {
  const { unavailableBudgetMs } = host.settings;
  const { unavailableMs, interruptedMs = unavailableMs } = host.writeProbe.read();
  if (interruptedMs > unavailableBudgetMs) {
    return {
      code: 'budget-spent',
      responsible: 'cluster',
      message: `writes failed for ${interruptedMs} ms since this process started, which is more than the plan allows`,
      seen: [`${interruptedMs} ms without an acknowledged write`],
      expected: `at most ${unavailableBudgetMs} ms`,
      next: ['find out why elections are slow before another server stops'],
    };
  }
  const state = host.log.state();
  const taken = stepsOfSession(state, stage).filter((one) => one.step.kind === step.kind);
  if (step.kind === 'restart' && stage.restarts === undefined && step.elections > 0) {
    if (taken.length >= MAX_RESTARTS) return leaderNotMoving(step);
  } else {
    const tries = taken.filter((one) => one.step.host === step.host);
    if (tries.length >= MAX_TRIES) return endless(step, tries);
  }
  // A server must not stop for a later step that the run would refuse.
  const outage = (step.kind === 'stop' ? schedule : [step]).find((one) => one.failureTolerance < 0);
  if (outage === undefined || acceptsOutage(state, stage)) return null;
  return {
    code: 'no-schedule',
    responsible: 'cluster',
    message: `the only possible order has ${outage.kind} ${outage.host}, which causes an outage that the plan does not have`,
    seen: [outage.reason],
    expected: 'a quorum that serves during every step',
    next: [
      'start the missing members',
      startOnlyWithData,
      'if all of them run and do not join, roll back: a rollback accepts an outage',
    ],
  };
}

/** Writes the new list for the first of `unwritten`: with its present file, a restart would bring the old list back. */
export function rewriteStep(stageState: StageState, [host]: readonly Address[]): PlannedStep | null {
  if (host === undefined) return null;
  const { serving, leader, failureTolerance, elections } = predictStep(stageState, 'update', host);
  const reason = 'its file still has the list of an incomplete step';
  return { kind: 'update', host, reason, serving, leader, failureTolerance, elections };
}

/** Whether the host of a step shows the result of the step. */
export function isTaken({ kind, host }: Pick<PlannedStep, 'kind' | 'host'>, stageState: StageState): boolean {
  const server = stageState.servers.find((one) => one.address === host);
  if (server === undefined) return false;
  switch (kind) {
    case 'stop':
      return !server.running;
    case 'fence':
      return server.fenced;
    case 'seed':
      return server.seeded === true;
    case 'start':
      return server.running;
    case 'restart':
      return server.running && server.holds === (stageState.restarts === undefined ? 'from' : 'to');
    case 'install':
    case 'update':
      return server.running && server.installed && server.holds === 'to';
    case 'join':
      return server.running && server.installed;
    case 'add':
      return idOf(stageState.configuration ?? [], host) !== undefined;
    case 'remove':
      return idOf(stageState.configuration ?? [], host) === undefined;
  }
}

/** Steps are numbered as they are taken: `<stage>.<n>`. */
export function nextStepId(state: RunState, stage: Stage): string {
  const taken = state.stages.find((begun) => begun.number === stage.number)?.steps.length ?? 0;
  return `${stage.number}.${taken + 1}`;
}

/** A step, and what allows it. */
interface AllowedStep {
  readonly step: PlannedStep;
  readonly stageState: StageState;
  readonly proof: StepProof;
  /** The processes that the last observation has seen for the first time. */
  readonly loaded?: readonly LoadedList[];
  readonly gate: GateResult & { readonly kind: 'passed' };
}

/** Answers of this age still count. The gate or the proof can take longer, and so does a lock check that meets a silent member. */
const FRESH_GATE_MS = 1000;

/** Whether the members that served at the gate still have their roles. */
async function stillHolds(host: EngineHost, { services, askedAtMs }: AllowedStep['gate']): Promise<boolean> {
  if (host.elapsedMs() - askedAtMs <= FRESH_GATE_MS) return true;
  const present = await observeServices(host.platform, servingOf(services), host.signal);
  return [...present.values()].every(({ address, mode }) => mode === services.get(address)?.mode);
}

/**
 * Checks the lock, journals the intent, acts, and journals the outcome. Returns why the run must stop, or null. `outdated`: nothing
 * was done, because the servers have changed since the gate.
 */
export function takeStep(
  host: EngineHost,
  stage: Stage,
  allowed: AllowedStep,
): Promise<Failure | 'outdated' | null> {
  return host.lock.guard(async (watch) => {
    // Without a leader no process can have taken the lock.
    const lost = allowed.stageState.leader === null ? null : await host.lock.objection();
    const isOutdated = lost === null && !(await stillHolds(host, allowed.gate));
    if (host.signal.aborted) return null;
    return isOutdated ? 'outdated' : (lost ?? act(host, stage, allowed, watch));
  });
}

async function act(
  host: EngineHost,
  stage: Stage,
  { step, stageState, proof, loaded = [] }: AllowedStep,
  { signal, check }: PauseWatch,
): Promise<Failure | null> {
  const state = host.log.state();
  const id = nextStepId(state, stage);
  const { kind, reason, failureTolerance, serving } = step;
  // After half a step, the files no longer show the list of a process that has restarted by itself.
  const unrecorded = loaded.filter(
    (one) =>
      one.address === step.host &&
      !state.loaded.some((known) => known.address === one.address && known.process === one.process),
  );
  await host.log.append({
    kind: 'step-intent',
    step: { id, kind, host: step.host, reason, failureTolerance, serving },
    proof,
    ...(unrecorded.length > 0 ? { loaded: unrecorded } : {}),
  });
  check();
  const outcome = await host.platform.perform(
    actionFor(step, stage, state, stampFor(state, stage, step.host), stageState),
    {
      id: `${state.run}-${id}`,
      outputs: outputsOf(state),
      ignored: host.ignored,
      signal,
      say: (text) => host.onTaskProgress?.({ kind: 'note', text }),
    },
  );
  const lost = check() ? await host.lock.loss() : null;
  if (lost !== null) return lost;
  // After a pause, or if the operator stopped the run at once, the action was aborted: its outcome is unknown.
  const result = outcome.kind === 'failed' && signal.aborted ? 'unknown' : outcome.kind;
  await host.log.append({ kind: 'step-acted', id, result, evidence: evidenceOf(outcome) });
  // The next observation shows the result of an unknown outcome.
  if (outcome.kind !== 'failed' || result === 'unknown') return null;
  return {
    code: 'action-failed',
    responsible: 'cluster',
    message: `${step.kind} ${step.host} failed: ${outcome.reason}`,
    seen: outcome.evidence,
    expected: `${step.kind} ${step.host} succeeds`,
    next: [outcome.remedy],
  };
}

export function noSchedule(stage: Stage, stageState: StageState): Failure {
  return {
    code: 'no-schedule',
    responsible: 'cluster',
    message: `no order of steps from the present state keeps the rules of stage ${stage.number}`,
    seen: stageState.servers.map(
      (server) =>
        `${server.address}: ${server.running ? 'running' : 'down'}, ${server.holds === 'to' ? 'new list' : server.holds === 'from' ? 'old list' : 'no list'}${stageState.leader === server.address ? ', leads' : ''}`,
    ),
    expected: 'a state of the stage',
    next: ['start the missing members', startOnlyWithData],
  };
}
