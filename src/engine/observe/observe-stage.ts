// Finds the present state of a stage from the hosts, the servers and the journal.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import { invariant } from '../../model/invariant.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { schedule } from '../../planner/schedule/schedule.js';
import { gateOfOrder } from '../../planner/shortcuts.js';
import { goneIn, rulesOf, type StageRules, startedBy } from '../../planner/stage-state.js';
import {
  isByReconfiguration,
  observerChangeOf,
  restartFactsOf,
  workOn,
} from '../../planner/work/stage-work.js';
import { stampOf } from '../contract/action.js';
import type { Platform } from '../contract/platform.js';
import type { RunSettings } from '../contract/settings.js';
import type { TaskProgress } from '../contract/task-data.js';
import {
  acceptsOutage,
  hasBegun,
  hostsOfOpenSteps,
  isRollback,
  reseedsOf,
  type RunState,
  stepsTakenIn,
  stoppedHosts,
} from '../journal/run-state.js';
import { type ClusterSnapshot, takeSnapshot } from './cluster-snapshot.js';
import { membersToFence, readWithIdleMembers, suspectsRecentServer } from './idle-members.js';
import { asObserved } from './evidence.js';
import { readReconfigureState } from './reconfigure-state.js';
import { withReleaseRules } from './release-rules.js';
import { readRestartState } from './restart-state.js';
import { seedContext } from './seed-state.js';
import { refusedState, type StageContext, type StateReading } from './stage-reading.js';
import { hostUnknown } from './state-failures.js';
import { undoneStep } from './undone-steps.js';
import { restartsToRepeat } from '../journal/process-records.js';
import { movePhase } from '../journal/moves.js';
import { seedMachines } from './move-state.js';
import { sparedMembers } from '../../planner/known-members.js';

export interface ObservePorts {
  readonly platform: Platform;
  readonly settings: RunSettings;
  /** `state` is the run as the journal describes it. */
  readonly log: { readonly state: () => RunState };
  /** A clock that is never set, for durations. */
  readonly elapsedMs: () => number;
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  /** Aborts when the operator stops the run at once. */
  readonly signal: AbortSignal;
  /** Shows the operator what a long wait is for. */
  readonly onTaskProgress?: ((progress: TaskProgress) => void) | undefined;
}

/**
 * Observes all hosts of a stage, and returns the state that they are in. Changes nothing. If that state can
 * end by itself, as an election does, it observes again for a limited time: see {@link transientLimitMs}.
 * `recent` stands for the first observation.
 */
export async function observeStage(
  ports: ObservePorts,
  stage: Stage,
  recent?: ClusterSnapshot,
): Promise<StateReading> {
  const state = ports.log.state();
  const context = stageContext(state, stage);
  const toFence = membersToFence(state, stage);
  const unasked = context.gone?.filter((address) => !toFence.includes(address));
  const addresses = [...addressesIn(stage.from, stage.ensemble), ...seedMachines(context)];
  const startedAtMs = ports.elapsedMs();
  for (let known = recent; ; known = undefined) {
    const platform = { ...ports.platform, ...(known && asObserved(ports.platform, known)) };
    const snapshot = await takeSnapshot(platform, addresses, ports.signal, unasked);
    const undone = undoneStep(state, stage, snapshot);
    if (undone !== null) return refusedState(undone);
    const found = silentHost(toFence, snapshot) ?? readWithIdleMembers(state, context, snapshot, readState);
    const stillGone = unasked?.filter((address) => snapshot.services.get(address)?.port !== 'open');
    const reading =
      found.kind === 'state'
        ? {
            ...found,
            stillGone,
            stageState: withReleaseRules(state, stage, found.stageState, snapshot.services),
          }
        : found;
    const limitMs = transientLimitMs(ports.settings, state, context, reading, snapshot);
    const leftMs = limitMs - (ports.elapsedMs() - startedAtMs);
    if (leftMs <= 0 || ports.signal.aborted) return reading;
    const silent = [...snapshot.hosts.values()].filter((host) => host.kind === 'unknown');
    if (restartFactsOf(stage).hostAway !== null && silent.length > 0) {
      const awaited = silent.map(({ address }) => `${address} has not returned from its reboot yet`);
      ports.onTaskProgress?.({ kind: 'waiting', for: awaited, leftMs });
    }
    await ports.sleep(ports.settings.pollMs, ports.signal);
  }
}

/** A member that the run must still fence counts as gone, so the readers do not look at its host. */
function silentHost(addresses: readonly Address[], { hosts }: ClusterSnapshot): StateReading | null {
  const host = addresses.map((address) => hosts.get(address)).find((one) => one?.kind === 'unknown');
  return host === undefined ? null : refusedState(hostUnknown(host.address, host.reason));
}

/** Finds the state of a stage in one snapshot, and refuses a snapshot that matches no state. Pure. */
export function readState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  return isByReconfiguration(context.stage)
    ? readReconfigureState(context, snapshot)
    : readRestartState(context, snapshot);
}

function stageContext(state: RunState, stage: Stage): StageContext {
  const { plan } = state;
  const family = familyOf(plan.zookeeper);
  invariant(family !== undefined, `the plan's ZooKeeper version is known: ${plan.zookeeper}`);
  const doneSteps = state.stages
    .flatMap(({ steps }) => steps)
    .filter(({ step, done }) => done !== null && step.kind !== 'stop');
  return {
    stage,
    work: workOn(plan.platform, stage),
    family,
    stamp: stampOf(state.run, stage.number),
    openHosts: [
      ...hostsOfOpenSteps(state),
      // In a half-done change, somebody else's step can be open on any host.
      ...(plan.halfDone ?? [])
        .map(({ address }) => address)
        .filter((address) => !doneSteps.some(({ step }) => step.host === address)),
    ],
    stopped: stoppedHosts(state),
    reseeds: reseedsOf(state, stage),
    seeds: seedContext(state, stage),
    gone: goneIn(plan, stage).filter((address) => !stage.fresh.includes(address)),
    down: startedBy(plan).filter((address) => !doneSteps.some(({ step }) => step.host === address)),
    rules: {
      ...rulesNow(state, stage),
      ...gateOfOrder(plan, stage.from, stage.ensemble),
      ...sparedMembers(plan, stage),
      ...(isNewListFinal(state, stage) ? ({ isNewListFinal: true } as const) : {}),
    },
    // The run starts a failed outgoing member only to avoid an outage. Where the operator has accepted one,
    // a start that fails would block a stage that can continue without that member.
    startable: acceptsOutage(state, stage)
      ? []
      : missingFrom(stage.ensemble, stage.from).filter((address) => !plan.down.includes(address)),
    loaded: state.loaded,
    repeats: restartsToRepeat(state, stage),
    replaced: new Map(
      stepsTakenIn(state, stage)
        .toReversed()
        .flatMap(({ step, instance }) => (instance === undefined ? [] : [[step.host, instance] as const])),
    ),
    // A rollback and a half-done change start in the middle of a stage.
    begun: hasBegun(state, stage) || isRollback(state) || plan.halfDone !== undefined,
  };
}

/** A member that the operator has given up does not move any more. */
function rulesNow(state: RunState, stage: Stage): StageRules {
  const { move, ...rules } = rulesOf(state.plan, stage);
  if (move === undefined || goneIn(state.plan, stage).includes(move.member)) return rules;
  return { ...rules, move: { ...move, phase: movePhase(state, stage) } };
}

/**
 * Whether a member that has the new server list can't get the old one back in this stage. DC/OS installs only
 * its newest configuration. Elsewhere, an update can have removed the lines of observers, or those of hosts
 * that Kerberos admits.
 */
function isNewListFinal({ plan }: RunState, stage: Stage): boolean {
  const { revertServerList } = traitsOf(plan.platform).capabilities;
  return !revertServerList || plan.quorumKerberos === true || observerChangeOf(stage) !== null;
}

/** How long to observe again before this reading counts. 0 for a state that does not end by itself. */
function transientLimitMs(
  settings: RunSettings,
  state: RunState,
  { stage, openHosts }: StageContext,
  reading: StateReading,
  { hosts }: ClusterSnapshot,
): number {
  if (reading.kind === 'state') {
    const { stageState } = reading;
    // As long as a gate of a rollback waits for a slow election (`leaderlessBefore`).
    if (suspectsRecentServer(state, stage, stageState)) return settings.gateLimitMs / 2;
    // During an election, no order of steps may be safe until the leader is known.
    return stageState.leader === null && schedule(stageState) === null ? settings.downMs : 0;
  }
  // While the leadership changes, the old and the new leader both report for one tick that they lead.
  if (reading.failure.code === 'two-leaders') return settings.toleranceMs;
  if (reading.failure.code !== 'host-unknown') return 0;
  const unknown = [...hosts.values()].filter((host) => host.kind === 'unknown');
  // An action keeps running on its host after the process that started it has been killed.
  if (unknown.some((host) => host.obstacle === 'busy')) return settings.gateLimitMs;
  // A host can reboot during its own step.
  if (!unknown.every(({ address }) => openHosts.includes(address))) return 0;
  return restartFactsOf(stage).hostAway?.limitMs ?? settings.downMs;
}
