// Stand-in for a cluster on which a plan can run. Everything depends on the seed.

import { familyOf } from '../../model/family.js';
import { invariant } from '../../model/invariant.js';
import { leavesServerDown } from '../../model/stage.js';
import type { Plan } from '../../planner/plan.js';
import { isByReconfiguration } from '../../planner/work/stage-work.js';
import type { LedgerEntry } from '../../clients/write-probe/ledger.js';
import type { SimulationFacts } from '../../engine/journal/events.js';
import type { WriteProbe } from '../../engine/contract/write-probe.js';
import type { ClusterLock } from '../../engine/contract/cluster-lock.js';
import type { Platform } from '../../engine/contract/platform.js';
import type { RunSettings } from '../../engine/contract/settings.js';
import { simulatedWriteProbe } from './write-probe.js';
import { measuredDelays } from './delays.js';
import type { SimulationEvent } from './events.js';
import { inject, planFaults } from './faults.js';
import { freeLockNode, simulatedLock } from './lock.js';
import { simulatedPlatform } from './platform.js';
import { randomFrom } from './random.js';
import { SimulatedServers } from './servers.js';

/** The same request gives the same sequence of events. */
export interface SimulationRequest extends SimulationFacts {
  readonly plan: Plan;
  readonly settings: RunSettings;
  readonly onEvent: (event: SimulationEvent) => void;
  readonly onEntry: (entry: LedgerEntry) => void;
}

export interface Simulation {
  readonly servers: SimulatedServers;
  readonly platform: Platform;
  readonly writeProbe: WriteProbe;
  readonly lock: ClusterLock;
  /** ms since the epoch, virtual. */
  readonly now: () => number;
}

/** Estimated time from the start of a server until its gate holds, in ms. Faults should happen before the end. */
const START_MS = 2000;

/** The ensemble as in the plan, and its new members on clean hosts. */
export function simulate(request: SimulationRequest): Simulation {
  const { plan, settings, seed, clients, pauseMs, onEvent, onEntry } = request;
  const family = familyOf(plan.zookeeper);
  invariant(family !== undefined, `a plan for a known version: ${plan.zookeeper}`);
  const servers = new SimulatedServers({
    version: plan.zookeeper,
    ensemble: plan.from,
    newMembers: plan.stages.flatMap((stage) => stage.fresh),
    leader: plan.leader,
    down: request.down,
    keepsList: plan.stages.some(isByReconfiguration),
    quorumKerberos: plan.quorumKerberos,
    delays: measuredDelays(family, randomFrom(seed, 'delays')),
    contest: randomFrom(seed, 'elections'),
    onEvent,
  });
  const starts = plan.stages.flatMap((stage) => stage.steps).filter(({ kind }) => !leavesServerDown(kind));
  const spanMs = plan.expected.elections * settings.holdMs + starts.length * START_MS;
  inject(servers, planFaults(request.faults, spanMs, randomFrom(seed, 'faults')), settings.tickMs);
  return {
    servers,
    platform: simulatedPlatform(servers),
    writeProbe: simulatedWriteProbe(servers, { clients, pauseMs, onEntry }),
    lock: simulatedLock(servers, freeLockNode()),
    now: () => servers.now,
  };
}
