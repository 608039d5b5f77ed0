// The present state of a stage, from observations and the journal.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import { invariant } from '../../model/invariant.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { schedule } from '../../planner/schedule/schedule.js';
import type { EngineHost } from '../run/run.js';
import { stampOf } from '../contract/action.js';
import {
  acceptsOutage,
  reseedsOf,
  type RunState,
  hostsOfOpenSteps,
  stoppedHosts,
} from '../journal/run-state.js';
import { readState } from './reconfigure-state.js';
import { type ClusterSnapshot, takeSnapshot } from './cluster-snapshot.js';
import type { StateReading } from './stage-state.js';
import { seedContext } from './seed-state.js';
import { goneIn, rulesOf, startedBy } from '../../planner/stage-state.js';

/**
 * Observes the state of a stage. Some states end by themselves, and are observed again: two leaders while leadership changes
 * (one tick), an election, and an action that outlived the process that started it.
 */
export async function observeStage(host: Observer, stage: Stage): Promise<StateReading> {
  const state = host.log.state();
  const family = familyOf(state.plan.zookeeper);
  invariant(family !== undefined, `the plan's ZooKeeper version is known: ${state.plan.zookeeper}`);
  const gone = goneIn(state.plan, stage).filter((address) => !stage.fresh.includes(address));
  const started = state.stages.flatMap(({ steps }) => steps).filter(({ done }) => done !== null);
  const context = {
    stage,
    family,
    stamp: stampOf(state.run, stage.number),
    openHosts: hostsOfOpenSteps(state),
    stopped: stoppedHosts(state),
    reseeds: reseedsOf(state, stage),
    seeds: seedContext(state, stage),
    gone,
    down: startedBy(state.plan).filter((address) => !started.some(({ step }) => step.host === address)),
    rules: {
      ...rulesOf(state.plan, stage),
      ...(isNewListFinal(state, stage) ? ({ isNewListFinal: true } as const) : {}),
    },
    // A start that fails would block a stage that can continue without it.
    startable: acceptsOutage(state, stage)
      ? []
      : missingFrom(stage.ensemble, stage.from).filter((address) => !state.plan.down.includes(address)),
    loaded: state.loaded,
    // A rollback starts in the middle of the stage that it undoes.
    begun: hasBegun(state, stage) || state.undoes !== null,
  };
  const addresses = addressesIn(stage.from, stage.ensemble);
  const since = host.elapsedMs();
  for (;;) {
    const snapshot = await takeSnapshot(host.platform, addresses, host.signal, gone);
    const reading = readState(context, snapshot);
    const patience = patienceMs(host, context.openHosts, reading, snapshot);
    if (host.elapsedMs() - since >= patience || host.signal.aborted) return reading;
    await host.sleep(host.settings.pollMs, host.signal);
  }
}

/** A platform installs only its newest configuration. An update can remove the lines of observers, and of hosts that Kerberos admits. */
function isNewListFinal({ plan }: RunState, { observers }: Stage): boolean {
  return traitsOf(plan.platform).supervised || plan.quorumKerberos === true || observers !== undefined;
}

/** How long to wait for the end of a state that can end by itself. */
function patienceMs(
  { settings }: Observer,
  openHosts: readonly Address[],
  reading: StateReading,
  { hosts }: ClusterSnapshot,
): number {
  if (reading.kind === 'refused') {
    if (reading.failure.code === 'host-unknown') {
      const unknown = [...hosts.values()].filter((one) => one.kind === 'unknown');
      if (unknown.some((one) => one.obstacle === 'busy' || one.busy === true)) return settings.gateLimitMs;
      // The host can reboot during its step.
      return unknown.every(({ address }) => openHosts.includes(address)) ? settings.downMs : 0;
    }
    return reading.failure.code === 'two-leaders' ? settings.toleranceMs : 0;
  }
  return reading.stageState.leader === null && schedule(reading.stageState) === null ? settings.downMs : 0;
}

/** Whether the first gate of a stage has passed. */
export function hasBegun(state: RunState, stage: Stage): boolean {
  return state.stages.some((begun) => begun.number === stage.number);
}

type Observer = Pick<EngineHost, 'platform' | 'settings' | 'elapsedMs' | 'sleep' | 'signal'> & {
  readonly log: Pick<EngineHost['log'], 'state'>;
};
