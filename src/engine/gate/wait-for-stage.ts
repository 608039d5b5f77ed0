// Waits until the observations match the prediction for the present state of a stage.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn, idOf, quorumOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { predict } from '../../planner/predict/predict.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { EngineHost } from '../run/run.js';
import { type Expectation, expectationOf } from '../contract/expectation.js';
import { mustSettle } from '../observe/reconfigure-state.js';
import { observeStage } from '../observe/observe-stage.js';
import type { WatchEnd } from '../contract/task.js';
import { observersBefore, type RunState, stepInFlight } from '../journal/run-state.js';
import { joinGraceMs } from '../contract/settings.js';
import { servingOf } from '../observe/cluster-snapshot.js';
import { type GateResult, type GateWait, type ExpectationAt, waitForGate } from './wait-for-gate.js';

/**
 * How long the gate before `next` must hold, in ms. A stop needs a stable ensemble; a start only adds a server. If no server is
 * predicted to serve although enough run, an unexpected election is possible.
 */
export function holdBefore(host: EngineHost, stageState: StageState, next: PlannedStep | undefined): number {
  if (predict(stageState).serving.length === 0) return couldElect(stageState) ? host.settings.downMs : 0;
  const takesDown = next === undefined || ['stop', 'update', 'restart'].includes(next.kind);
  return (stageState.configuration === undefined ? takesDown : mustSettle(next)) ? host.settings.holdMs : 0;
}

/**
 * Whether enough servers run for a quorum of one of the two lists. In a full stop this means nothing. With reconfiguration the
 * prediction knows the list in force.
 */
function couldElect({ servers, from, to, fullStop, configuration }: StageState): boolean {
  const running = servers.filter((server) => server.running).length;
  if (fullStop || configuration !== undefined) return false;
  return running >= Math.min(quorumOf(from.length), quorumOf(to.length));
}

export function waitForStage(
  host: EngineHost,
  stage: Stage,
  stageState: StageState,
  holding: GateWait,
): Promise<GateResult> {
  const state = host.log.state();
  const step = stepInFlight(state)?.step;
  // A seed stops no member, also not the one on its own host.
  const inFlight = step === undefined || step.kind === 'seed' ? null : step.host;
  const allAddresses = addressesIn(state.plan.from, ...state.plan.stages.map((one) => one.ensemble));
  const { observers, unlistedObservers } = observersDuring(state, stage);
  // An observer can be a member before or after this stage.
  const others = allAddresses.filter((address) => !observers.includes(address));
  const begun = state.plan.stages.filter(({ number }) => state.stages.some((one) => one.number === number));
  const startedEmpty = begun.flatMap((one) => one.fresh);
  // A rollback first stops the new members. They can be its reason, so it does not wait for them.
  const isGivenUp = (address: Address): boolean =>
    state.undoes !== null && idOf(stageState.to, address) === undefined;
  const seeds = seedsToAwait(state, stageState);
  const predicted: ExpectationAt = (leader, services, waitedMs) => {
    // After the time of a start and an election, only servers that can join by themselves are expected.
    const alive = stageState.servers.every(
      (one) => !one.running || services.get(one.address)?.port === 'open',
    );
    // A dead member has an alarm of its own.
    const late = leader !== null && alive && waitedMs >= joinGraceMs(host.settings);
    const now = { ...stageState, leader, ...(late ? { serving: servingOf(services) } : {}) };
    const serving = predict(now).serving.filter((address) => !isGivenUp(address));
    return {
      ...expectationOf(stageState, serving, inFlight, others),
      ...seeds,
      startedEmpty,
      unlistedObservers: [...unlistedObservers, ...followingSeeds(stageState)],
    };
  };
  return waitForGate(host, predicted, holding, host.signal);
}

/** The observers that can run. A rollback begins in the middle of a change of observers. */
function observersDuring(
  state: RunState,
  stage: Stage,
): { readonly observers: readonly Address[]; readonly unlistedObservers: readonly Address[] } {
  const present = observersBefore(state, stage);
  const { from, to } = (state.undoes === null ? undefined : stage.observers) ?? {
    from: present,
    to: present,
  };
  return {
    observers: addressesIn(present, from, to),
    unlistedObservers: [...missingFrom(from, to), ...missingFrom(to, from)],
  };
}

/** The seeds that the leader can count as followers. */
function followingSeeds({ seeds = [], seedsFollow, servers }: StageState): readonly Address[] {
  const open = servers.filter(({ address, installed }) => seeds.includes(address) && !installed);
  return seedsFollow ? open.map(({ address }) => address) : [];
}

/** The seeds must have copied the data before the first member stops. After that, nothing waits for them. */
function seedsToAwait(
  { stages, undoes }: RunState,
  { servers }: StageState,
): Pick<Expectation, 'seeds' | 'secondServers'> {
  const steps = stages.findLast((stage) => stage.endedAt === null)?.steps ?? [];
  const seeds = servers.filter((one) => one.seeded === true).map((one) => one.address);
  const hasChanged = steps.some(({ step }) => step.kind !== 'seed' && step.kind !== 'start');
  const secondServers = servers.filter((one) => one.hasSecondServer).map((one) => one.address);
  return undoes !== null || hasChanged || seeds.length === 0 ? {} : { seeds, secondServers };
}

/** The state after a gate, where a member can run without being able to join. */
export function observedState(
  stageState: StageState,
  gate: GateResult & { readonly kind: 'passed' },
): StageState {
  const settled = { ...stageState, leader: gate.evidence.leader };
  const serving = servingOf(gate.services);
  return predict(settled).serving.every((address) => serving.includes(address))
    ? settled
    : { ...settled, serving };
}

/** The longest time between two observations of the hosts, in ms. */
const WATCH_PIECE_MS = 60_000;

/**
 * Waits until every condition of the gate holds, then watches for `holdMs`. A break must end within `downMs`, like the
 * failure of a member that no step works on; otherwise the watch fails.
 */
export async function watchEnsemble(host: EngineHost, stage: Stage, holdMs: number): Promise<WatchEnd> {
  const { downMs } = host.settings;
  let until: number | null = null;
  let firstEpoch: number | null = null;
  let lastEpoch: number | null = null;
  let longestBreakMs = 0;
  do {
    const reading = await observeStage(host, stage);
    if (host.signal.aborted) return { kind: 'interrupted' };
    if (reading.kind === 'refused') return { kind: 'failed', failure: reading.failure };
    const pieceMs = until === null ? 0 : Math.min(WATCH_PIECE_MS, Math.max(until - host.elapsedMs(), 0));
    const hasPassed = until !== null;
    const gate = await waitForStage(host, stage, reading.stageState, {
      holdMs: pieceMs,
      breakMs: downMs,
      hasPassed,
    });
    if (gate.kind === 'failed') return { kind: 'failed', failure: gate.failure };
    if (gate.kind === 'interrupted') return gate;
    until ??= host.elapsedMs() + holdMs;
    firstEpoch ??= gate.evidence.epoch;
    lastEpoch = gate.evidence.epoch;
    longestBreakMs = Math.max(longestBreakMs, gate.longestBreakMs);
  } while (host.elapsedMs() < until);
  const elections = firstEpoch === null || lastEpoch === null ? null : lastEpoch - firstEpoch;
  return { kind: 'held', longestBreakMs, elections };
}
