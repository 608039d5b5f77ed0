// The loop that takes the steps of one stage.

import { addressesIn } from '../../model/ensemble.js';
import { needsRemedy } from '../../model/releases.js';
import type { Stage } from '../../planner/plan.js';
import { workOn } from '../../planner/work/stage-work.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { Failure } from '../contract/failure.js';
import { seedFailure } from '../gate/seed-progress.js';
import { stepInFlight } from '../journal/run-state.js';
import { releasesMet } from '../observe/release-rules.js';
import { fenceTrialLeftMs } from '../observe/undone-steps.js';
import { type Run, interruptionOf, type RunEnd } from '../run/run.js';
import { awaitStepApproval, stopped, type WaitEnd } from '../tasks/wait-for-approval.js';
import { waitQuietTime } from '../tasks/quiet-time.js';
import { defectBeforeStep } from './check-again.js';
import { confirmRestarts, recordStoppedMember } from './confirm-restarts.js';
import { decide, type Decision } from './decide.js';
import type { Memory } from './memory.js';
import { idleSteps, observeAndProve, type ProvedRound, type StageLoop } from './observe-and-prove.js';
import { restartStuckLeader } from './stuck-leader.js';
import { takeStep } from './take-step.js';
import { servingOf } from '../observe/cluster-snapshot.js';
import { onlyStartsCopy } from './overlap.js';
import { showingUnread } from './unread-members.js';

const goOn: WaitEnd = { kind: 'continue' };
const fencePollMs = 3000;

/**
 * Takes at most one step in each round, until the stage is complete:
 *
 * 1. Observe all hosts, and wait at a gate until the ensemble is as predicted and stable. Then search an order for the
 *    remaining steps from that state, and prove that it survives the faults that the plan tolerates.
 *    Confirm that a member which has restarted has what its files asked for.
 * 2. Decide what comes next. `decide` is pure: it observes nothing and changes nothing.
 * 3. Act: wait for a person, end, or take the first step of that order if its members are known to have no defect, and this
 *    process still holds the lock.
 *
 * The next step never comes from the plan's list or from the previous round. So a start, a resume after `kill -9` and a
 * rollback are the same path. After every wait a new round begins, because the cluster can have changed meanwhile.
 */
export async function runStage(run: Run, loop: StageLoop): Promise<RunEnd> {
  const { stage, memory } = loop;
  run.writeProbe.moveTo(addressesIn(stage.from, stage.ensemble));
  // The stage of a rollback has no planned steps.
  memory.expectedSteps = stage.steps.length > 0 ? 'as planned' : 'anything';
  for (;;) {
    const round = await observeAndProve(showingUnread(run, memory), loop);
    // Without a leader, only further steps bring the service back.
    if (round.kind === 'proved' && round.gate.evidence.leader !== null) {
      const failure = await confirmRestarts(run, stage, servingOf(round.gate.services));
      if (failure !== null) return { kind: 'stopped', failure };
    }
    const decision = decide({
      stage,
      round,
      state: run.log.state(),
      interruption: interruptionOf(run),
      writes: run.writeProbe.read(),
      unavailableBudgetMs: run.settings.unavailableBudgetMs,
    });
    const result = await act(run, loop, decision);
    if (result.kind === 'ended') return result.end;
  }
}

async function act(run: Run, loop: StageLoop, decision: Decision): Promise<WaitEnd> {
  const { stage } = loop;
  switch (decision.kind) {
    case 'take-step':
      return takeNextStep(run, loop, decision.step, decision.round);
    case 'await-approval':
      return awaitStepApproval(run, stage, decision.step, decision.serving);
    case 'quiet-time':
      return waitQuietTime(run, stage);
    case 'reseed':
      return recordReseed(run, loop, decision);
    case 'restart-dependent': {
      const failure = await restartStuckLeader(run, stage, loop.memory, decision.host);
      return failure === null ? goOn : stopped(failure);
    }
    case 'observe-again':
      return goOn;
    case 'finish-stage':
      return finishStage(run, stage, decision.epoch);
    case 'refuse-step':
      return stopped(await withSeedLog(run, decision));
    case 'end':
      return { kind: 'ended', end: decision.end };
  }
}

async function takeNextStep(
  run: Run,
  { stage, memory }: StageLoop,
  step: PlannedStep,
  round: ProvedRound,
): Promise<WaitEnd> {
  const leftMs = fenceTrialLeftMs(run.log.state(), stage, step, run.now());
  if (leftMs > 0) {
    await run.sleep(Math.min(leftMs, fencePollMs), run.signal);
    return goOn;
  }
  const defect = await defectBeforeStep(run, { stage, memory }, step, round);
  if (defect !== null) return defect === 'read-again' ? goOn : stopped(defect);
  await renewLogOnce(run, memory, round);
  await recordStoppedMember(run, stage, step.host);
  memory.unread = null;
  memory.stepBegunMs = run.elapsedMs();
  for (const address of servingOf(round.gate.services)) memory.served.add(address);
  if (onlyStartsCopy(stage, step)) memory.owedEpoch = round.gate.evidence.epoch;
  memory.digests.delete(step.host);
  const result = await takeStep(run, { stage, memory }, step, round);
  if (result.kind === 'failed') return stopped(result.failure);
  const state = run.log.state();
  // Example: `update zk-0` has waited for the new server list in the chart, and has not evicted zk-0. It is still the next step.
  const isRepeated =
    workOn(state.plan.platform, stage).kind === 'resize' && stepInFlight(state)?.result === 'unknown';
  if (result.kind === 'acted' && !isRepeated)
    memory.expectedSteps = round.remaining.slice(Math.max(1, idleSteps(round.stageState).length));
  return goOn;
}

/** If it fails, the comparison of the members finds a server that has got only a part of the data. */
async function renewLogOnce(run: Run, memory: Memory, { gate }: ProvedRound): Promise<void> {
  if (memory.hasRenewedLog || !needsRemedy(releasesMet(run.log.state(), gate.services), 'renew-log')) return;
  memory.hasRenewedLog = await run.writeProbe.renewLog(servingOf(gate.services), run.signal);
}

/** The next round reads this record, and finds steps that stop the host and start it from an empty disk. */
async function recordReseed(
  run: Run,
  { stage, memory }: StageLoop,
  { host, evidence }: Extract<Decision, { kind: 'reseed' }>,
): Promise<WaitEnd> {
  await run.log.append({ kind: 'reseed', stage: stage.number, host, evidence });
  memory.expectedSteps = 'anything';
  return goOn;
}

async function finishStage(run: Run, stage: Stage, epoch: number | null): Promise<WaitEnd> {
  await run.log.append({ kind: 'stage-done', stage: stage.number, ensemble: stage.ensemble, epoch });
  return { kind: 'ended', end: { kind: 'finished' } };
}

/** If a seed has ended after each of its starts, only the log of its server says why. */
async function withSeedLog(
  { platform, signal }: Run,
  { step, failure, leader }: Extract<Decision, { kind: 'refuse-step' }>,
): Promise<Failure> {
  if (step.kind !== 'seed' || leader === null) return failure;
  const seed = await platform.seeds?.observe(step.host, leader, signal);
  return seed ? seedFailure(failure, [seed]) : failure;
}
