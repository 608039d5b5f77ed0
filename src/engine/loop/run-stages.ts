// Executes a plan: observe, compare with the prediction, act, observe again.

import { addressesIn } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { schedule } from '../../planner/schedule/schedule.js';
import type { StageState } from '../../planner/stage-state.js';
import { showServicesDuring, stageApproval, stepApproval } from '../tasks/ask-approval.js';
import { verifyWrites } from '../tasks/verify-writes.js';
import { doTasks } from '../tasks/run-tasks.js';
import type { Task } from '../contract/task.js';
import type { TaskPlace } from '../contract/task-data.js';
import { endOfTakeover, type EngineHost, recordEnd, type RunEnd } from '../run/run.js';
import type { Failure } from '../contract/failure.js';
import { writing } from '../journal/journal.js';
import { type ProvedRest, statesAfter } from '../run/prove-rest.js';
import { quietTime } from '../tasks/quiet-time.js';
import { asReseeded, reseedable, unprovedReseed } from './reseed.js';
import { type Memory, recordBound, recordOrder, recordProgress } from './record-progress.js';
import type { RunState } from '../journal/run-state.js';
import { isCopyOutdated } from '../observe/seed-state.js';
import { observeStage } from '../observe/observe-stage.js';
import { observedState, holdBefore, waitForStage, watchEnsemble } from '../gate/wait-for-stage.js';
import { noSchedule, objection, rewriteStep, takeStep } from './take-step.js';
import { lostWayBack, wrongVersion } from '../observe/check-versions.js';
import { beginsWithCopy, checkDuringHold, holdDuring } from './overlap.js';
import { isRecovery, withServerLog } from './seed-faults.js';
import type { GateResult } from '../gate/wait-for-gate.js';

/** Executes the rest of a run from its present state. Throws `JournalUnwritableError`; then the engine changes nothing more. */
export function execute(host: EngineHost): Promise<RunEnd> {
  return runToEnd(host).catch((error: unknown) => endOfTakeover(host, error));
}

async function runToEnd(host: EngineHost): Promise<RunEnd> {
  const end = areWritesVerified(host.log.state()) ? ({ kind: 'finished' } as const) : await runStages(host);
  const last = end.kind === 'finished' ? await leave(host) : end;
  return last.kind === 'finished' || last.kind === 'lock-lost' ? last : recordEnd(host, last);
}

/** Whether every write was found. The write probe then deletes its nodes, so a second verification would find none. */
export function areWritesVerified({ verifiedWrites }: RunState): boolean {
  return verifiedWrites !== null && verifiedWrites.members.every((member) => member.lost === 0);
}

/** Deletes the nodes of the write probe and releases the lock. A run that can still hold the lock is not finished. */
async function leave(host: EngineHost): Promise<RunEnd> {
  const { purpose, plan } = host.log.state();
  const lost = await lockLost(host);
  if (lost !== null) return lost;
  const members = plan.to.map((member) => member.address);
  // A lab is deleted as a whole.
  if (purpose === 'apply') await host.writeProbe.clear(members, host.signal);
  const released = await host.lock.release();
  if (released.kind === 'unknown') {
    const reason = `everything is done, but the cluster's lock could not be released: ${released.reason}`;
    return { kind: 'paused', reason };
  }
  await host.log.append({ kind: 'run-finished' });
  return { kind: 'finished' };
}

async function runStages(host: EngineHost): Promise<RunEnd> {
  const { plan } = host.log.state();
  const memory: Memory = {
    expected: 'as planned',
    heldEpoch: null,
    owedEpoch: null,
    begunMs: null,
    faults: null,
  };
  try {
    await writing(() => host.writeProbe.start(plan.from.map((member) => member.address)));
    for (const [index, stage] of plan.stages.entries()) {
      const end = await runWithTasks(host, stage, plan.stages[index + 1], memory);
      if (end.kind !== 'finished') return end;
    }
    const last = plan.stages.at(-1);
    const after = host.runTasks?.afterRun() ?? [];
    const end =
      last === undefined ? null : await tasks(host, last, { when: 'after-run', stage: null }, after);
    if (end !== null) return end;
  } finally {
    // Without its ledger, the verification would miss acknowledged writes.
    await writing(() => host.writeProbe.stop());
  }
  // If another process finishes this run, it deletes the writes.
  return (await lockLost(host)) ?? verifyWrites(host);
}

/** The end of the run if this process no longer holds the cluster's lock; null: it does. */
async function lockLost(host: EngineHost): Promise<RunEnd | null> {
  const failure = await host.lock.objection();
  if (host.signal.aborted) return atOnce();
  return failure === null ? null : { kind: 'stopped', failure };
}

/** Runs a stage and its tasks. A stage that was undone has no tasks. */
async function runWithTasks(
  host: EngineHost,
  stage: Stage,
  next: Stage | undefined,
  memory: Memory,
): Promise<RunEnd> {
  const { runTasks, log } = host;
  if (log.state().undoes === stage.number) return { kind: 'finished' };
  const isOpen = !isDone(log.state(), stage);
  if (isOpen) {
    const approval = await stageApproval(host, stage);
    if (approval.kind === 'ended') return approval.end;
    const first = runTasks?.beforeStage(stage) ?? [];
    const before = await holdDuring(host, { stage, tasks: first, memory }, () =>
      tasks(host, stage, { when: 'before-stage', stage: stage.number }, first),
    );
    if (before !== null) return before;
  }
  const after = runTasks?.afterStage(stage, next?.ensemble ?? null) ?? [];
  return checkDuringHold(host, after, async ({ tasks: all, gateHost }) => {
    const ending = { gateHost, defersHold: after.length === 0 && beginsWithCopy(next) };
    const end = isOpen ? await runStage(host, stage, memory, ending) : null;
    if (end !== null && end.kind !== 'finished') return end;
    return (
      (await tasks(host, stage, { when: 'after-stage', stage: stage.number }, all)) ?? { kind: 'finished' }
    );
  });
}

/** Runs the tasks. Returns the end of the run if they fail, or null. */
async function tasks(
  host: EngineHost,
  stage: Stage,
  place: TaskPlace,
  all: readonly Task[],
): Promise<RunEnd | null> {
  const end = await showServicesDuring(host, stage, () =>
    doTasks(host, place, all, (holdMs) => watchEnsemble(host, stage, holdMs)),
  );
  switch (end.kind) {
    case 'done':
      return null;
    case 'failed':
      return { kind: 'stopped', failure: end.failure };
    case 'interrupted':
      return interrupted(host) ?? atOnce();
  }
}

function isDone(state: RunState, stage: Stage): boolean {
  return state.stages.some((done) => done.number === stage.number && done.endedAt !== null);
}

/** `defersHold`: the hold at the end of the stage is left to the next stage. `gateHost`: for the last gate. */
async function runStage(
  host: EngineHost,
  stage: Stage,
  memory: Memory,
  { defersHold, gateHost }: { readonly defersHold: boolean; readonly gateHost: EngineHost },
): Promise<RunEnd> {
  host.writeProbe.moveTo(addressesIn(stage.from, stage.ensemble));
  // A rollback stage has no planned steps.
  memory.expected = stage.steps.length > 0 ? 'as planned' : 'anything';
  for (;;) {
    const reading = await observeStage(host, stage);
    if (host.signal.aborted) return atOnce();
    if (reading.kind === 'refused') return interrupted(host) ?? { kind: 'stopped', failure: reading.failure };
    const { stageState, unwritten, loaded } = reading;
    const ahead = schedule(stageState);
    if (ahead === null) return { kind: 'stopped', failure: noSchedule(stage, stageState) };

    const isDeferred = defersHold && ahead.length === 0 && unwritten.length === 0;
    const holdMs = isDeferred ? 0 : holdBefore(host, stageState, ahead[0]);
    // After the last step of the run nothing watches the ensemble, so its gate always holds.
    const isLast = ahead.length === 0 && stage.number === host.log.state().plan.stages.at(-1)?.number;
    const heldEpoch = isLast ? null : memory.heldEpoch;
    const gate = await waitForStage(ahead.length === 0 ? gateHost : host, stage, stageState, {
      holdMs,
      heldEpoch,
      owedEpoch: memory.owedEpoch,
      elects: (ahead[0]?.elections ?? 0) > 0,
    });
    if (gate.kind === 'interrupted') return atOnce();
    if (gate.kind === 'failed') {
      if (await isRecovery(host, stage, stageState, gate)) continue;
      const failure = await reseed(host, stage, stageState, gate);
      if (failure !== null) return { kind: 'stopped', failure };
      memory.expected = 'anything';
      continue;
    }
    const wrong = wrongVersion(host.log.state(), stage, stageState, gate.services);
    if (wrong !== null) return { kind: 'stopped', failure: wrong };
    if (holdMs > 0) memory.heldEpoch = gate.evidence.epoch;
    if (isDeferred) memory.owedEpoch = gate.evidence.epoch;
    if (isCopyOutdated(stageState, gate.evidence.leader)) continue;
    const settled = observedState(stageState, gate);
    const rest = await prove(host, stage, settled);
    if (rest.kind === 'none') return { kind: 'stopped', failure: noSchedule(stage, stageState) };
    if (rest.kind === 'refuted') return { kind: 'stopped', failure: rest.failure };
    const { steps } = rest;
    const step = steps[0] ?? rewriteStep(settled, unwritten);
    await recordProgress(host, stage, reading, gate, memory);
    const quiet = await quietTime(host, stage, gate);
    if (quiet.kind === 'ended') return quiet.end;
    if (quiet.kind === 'given-now') continue;
    if (step === null) {
      const { epoch } = gate.evidence;
      await host.log.append({ kind: 'stage-done', stage: stage.number, ensemble: stage.ensemble, epoch });
      return { kind: 'finished' };
    }

    const remaining = steps.map((one) => ({ kind: one.kind, host: one.host }));
    await recordOrder(host, stage, memory.expected, remaining, gate.evidence.leader);
    await recordBound(host, memory, rest.faults, remaining);
    memory.expected = remaining;
    const pause = interrupted(host);
    if (pause) return pause;
    const refusal =
      objection(host, stage, step, steps) ?? lostWayBack(host.log.state(), stage, step, gate.services);
    if (refusal) return { kind: 'stopped', failure: await withServerLog(host, step, refusal, gate) };
    const approval = await stepApproval(host, stage, step);
    // The cluster could have changed while the run waited.
    if (approval.kind === 'given-now') continue;
    if (approval.kind === 'ended') return approval.end;
    memory.begunMs = host.elapsedMs();
    const proof = { faults: rest.faults, states: rest.states };
    const failure = await takeStep(host, stage, { step, stageState: settled, proof, gate, loaded });
    if (failure === 'outdated') continue;
    if (failure) return { kind: 'stopped', failure };
    memory.expected = remaining.slice(1);
  }
}

/** Proves the rest of the stage for everything that the plan was proved for. The proofs for its later steps then begin. */
async function prove(host: EngineHost, stage: Stage, stageState: StageState): Promise<ProvedRest> {
  const { plan, undoes } = host.log.state();
  // A rollback is proved for the ensemble only: the model has no Mesos replica that returns empty (`emptyReplicas`).
  const replicated = undoes === null ? traitsOf(plan.platform).replicated : (['zookeeper'] as const);
  const rules = { stage, faults: plan.proof.faults, replicated };
  const rest = await host.proveRest({ ...rules, stageState });
  if (rest.kind === 'proved')
    host.proveAhead?.(statesAfter(stageState, rest.steps).map((later) => ({ ...rules, stageState: later })));
  return rest;
}

/**
 * If the data of one host differ, it starts again from an empty disk, provided that this is proved with the rest of the stage.
 * Returns why the run must stop, or null.
 */
async function reseed(
  host: EngineHost,
  stage: Stage,
  stageState: StageState,
  { failure, about, leader }: GateResult & { readonly kind: 'failed' },
): Promise<Failure | null> {
  if (failure.code !== 'diverged') return failure;
  const differing = reseedable(host.log.state(), stage, stageState, about, leader);
  if (differing === null) return failure;
  const rest = await prove(host, stage, asReseeded({ ...stageState, leader }, differing));
  if (rest.kind !== 'proved') return unprovedReseed(failure, differing, rest);
  await host.log.append({ kind: 'reseed', stage: stage.number, host: differing, evidence: failure.message });
  return null;
}

function interrupted(host: EngineHost): RunEnd | null {
  if (host.signal.aborted) return atOnce();
  return host.pauseRequested()
    ? { kind: 'paused', reason: 'paused by the operator between two steps' }
    : null;
}

function atOnce(): RunEnd {
  return { kind: 'paused', reason: 'stopped at once by the operator' };
}
