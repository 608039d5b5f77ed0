// Takes one step: checks the lock, journals the intent, lets the platform act, and journals the outcome.

import { typedCommand } from '../../model/shell-word.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import { stepVerb } from '../../planner/work/stage-work.js';
import type { PauseWatch } from '../../time/pause-watch.js';
import type { Failure } from '../contract/failure.js';
import { type OfferedOption, optionWords } from '../contract/host-problem.js';
import { offer } from '../contract/next-command.js';
import { outputsOf } from '../contract/task.js';
import type { RunEvent } from '../journal/events.js';
import { nextStepId, type RunState } from '../journal/run-state.js';
import type { LockStanding } from '../lock/held-lock.js';
import { canElectionStall } from '../observe/can-stall.js';
import { observeServices, servingOf } from '../observe/cluster-snapshot.js';
import { untouchedDown } from '../observe/idle-members.js';
import type { Run } from '../run/run.js';
import { evidenceOf } from '../tasks/run-tasks.js';
import { actionFor } from './action-for.js';
import type { PassedGate, ProvedRound, StageLoop } from './observe-and-prove.js';
import { endStalledElection, successorWait } from './stalled-election.js';
import { stepShortcuts } from './step-shortcuts.js';
import { runDisks } from '../run/run-disks.js';
import { watchingCauses } from '../observe/cause-watch.js';
import type { Action } from '../contract/action.js';
import type { ActionContext, Outcome } from '../contract/platform.js';

/** Each result is named by what the loop must do about it. */
export type StepResult =
  /** The action succeeded, or its outcome is unknown. The next observation shows what it has changed. */
  | { readonly kind: 'acted' }
  /** Nothing was done, because the servers have changed since the gate or the operator stopped the run at once. */
  | { readonly kind: 'not-begun' }
  /** The run must stop. */
  | { readonly kind: 'failed'; readonly failure: Failure };

export function takeStep(
  run: Run,
  loop: Pick<StageLoop, 'stage' | 'memory'>,
  step: PlannedStep,
  round: ProvedRound,
): Promise<StepResult> {
  return run.lock.guard(async (watch): Promise<StepResult> => {
    // The lock is a node in the ensemble. While no member leads, no other process can have taken it.
    const lock: LockStanding = round.stageState.leader === null ? { kind: 'held' } : await run.lock.confirm();
    const isOutdated = lock.kind === 'held' && !(await isGateStillTrue(run, round.gate));
    if (run.signal.aborted || isOutdated) return { kind: 'not-begun' };
    if (lock.kind !== 'held') return { kind: 'failed', failure: lock.failure };
    return performStep(run, loop, step, round, watch);
  });
}

/**
 * The answers of a gate count for this long. The proof can take longer, and so does a check of the lock that meets a
 * silent member.
 */
const freshGateMs = 1000;

/** Whether the members that served at the gate still have their roles. */
async function isGateStillTrue(run: Run, { services, askedAtMs }: PassedGate): Promise<boolean> {
  if (run.elapsedMs() - askedAtMs <= freshGateMs) return true;
  const present = await observeServices(run.platform, servingOf(services), run.signal);
  return [...present.values()].every(({ address, mode }) => mode === services.get(address)?.mode);
}

/**
 * `check` aborts `signal` and returns true if this process was suspended for a while, as on a laptop that sleeps. Another
 * process can have taken the lock meanwhile.
 */
async function performStep(
  run: Run,
  { stage, memory }: Pick<StageLoop, 'stage' | 'memory'>,
  step: PlannedStep,
  round: ProvedRound,
  { signal, check }: PauseWatch,
): Promise<StepResult> {
  const state = run.log.state();
  const id = nextStepId(state, stage);
  const shortcuts = stepShortcuts(state.plan, stage, round.stageState, step);
  const instance = round.instances?.get(step.host);
  await run.log.append({
    ...intentOf(state, id, step, round),
    ...(instance === undefined ? {} : { instance }),
    ...(shortcuts && { shortcuts: shortcuts.kinds }),
  });
  check();
  const ports = { ...run, signal };
  const canStall = canElectionStall(state, round.gate.services);
  const ahead = { step, stageState: round.stageState, canStall };
  const earlier = state.stages.flatMap(({ steps }) => steps).at(-1)?.step;
  const obstacle = await endStalledElection(ports, ahead, earlier);
  const outcome =
    obstacle ??
    (await performAndWatch(run, actionFor(step, stage, state, round.stageState), {
      id: `${state.run}-${id}`,
      run: state.run,
      outputs: outputsOf(state),
      ignored: run.ignored,
      shortcuts,
      instance,
      mayHaveRestarted: round.stageState.leader !== null && untouchedDown(state).includes(step.host),
      disks: runDisks(run, [...memory.served]),
      awaitSuccessor: successorWait(ports, ahead),
      fullStopTo: isInFullStop(round) ? stage.ensemble : undefined,
      signal,
      pauseRequested: run.pauseRequested,
      say: (text) => run.onTaskProgress?.({ kind: 'note', text }),
      request: run.onRequest,
    }));
  const lock = check() ? await run.lock.confirmQuickly() : null;
  if (lock?.kind === 'lost') return { kind: 'failed', failure: lock.failure };
  // An aborted action reports a failure, but its script can still have run to its end on the host.
  const result = outcome.kind === 'failed' && signal.aborted ? 'unknown' : outcome.kind;
  await run.log.append({ kind: 'step-acted', id, result, ...reportOf(outcome, result) });
  if (outcome.kind !== 'failed' || result === 'unknown') return { kind: 'acted' };
  const what = `${stepVerb(step.kind, stage)} ${step.host}`;
  const failure: Failure = {
    code: 'action-failed',
    responsible: 'cluster',
    message: `${what} failed: ${outcome.reason}`,
    hosts: [step.host],
    seen: outcome.evidence,
    expected: `${what} succeeds`,
    next: [outcome.remedy],
    ...resumeCommands(state.run, outcome.option),
  };
  return { kind: 'failed', failure };
}

function resumeCommands(run: string, option: OfferedOption | undefined): Pick<Failure, 'commands'> {
  if (option === undefined) return {};
  const plain = offer({ kind: 'resume', run }, 'continue');
  const command = `${plain.command} ${typedCommand(optionWords(option))}`;
  return { commands: [plain, { purpose: option.purpose, command }] };
}

function reportOf(
  outcome: Outcome,
  result: Outcome['kind'],
): { readonly evidence: readonly string[]; readonly remedy?: string } {
  if (outcome.kind === 'done' || result !== 'unknown') return { evidence: outcome.evidence };
  return { evidence: evidenceOf({ ...outcome, kind: result }), remedy: outcome.remedy };
}

/** An action stops its server on purpose, so only the host is asked why it takes long. It ends by its own time limit. */
function performAndWatch(run: Run, action: Action, context: ActionContext): Promise<Outcome> {
  return watchingCauses(run, context.signal, async (causes) => {
    const timer = setInterval(causes, 1000, { members: [], suspects: [action.address] });
    try {
      return await run.platform.perform(action, context);
    } finally {
      clearInterval(timer);
    }
  });
}

/** Whether the servers are still to stop, because none may outlive its leader. */
function isInFullStop({ stageState, remaining }: ProvedRound): boolean {
  return (
    stageState.mustNotOutlive !== undefined &&
    remaining.some(({ kind, failureTolerance }) => kind === 'stop' && failureTolerance < 0)
  );
}

/**
 * If the server on the step's host has restarted by itself, the journal does not yet know which server list that process
 * has loaded. The intent records it, because the step overwrites the file, and can be killed before it restarts the server.
 */
function intentOf(
  state: RunState,
  id: string,
  { kind, host, reason, failureTolerance, serving }: PlannedStep,
  { proof, loaded }: ProvedRound,
): Extract<RunEvent, { readonly kind: 'step-intent' }> {
  const unrecorded = loaded.filter(
    ({ address, process }) =>
      address === host &&
      !state.loaded.some((known) => known.address === address && known.process === process),
  );
  return {
    kind: 'step-intent',
    step: { id, kind, host, reason, failureTolerance, serving },
    proof,
    ...(unrecorded.length > 0 ? { loaded: unrecorded } : {}),
  };
}
