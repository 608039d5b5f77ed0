// Simulated runs of the production engine, checked by simple rules.

import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventLine } from '../../../src/lab/simulation/events.js';
import { simulatedService } from '../../../src/lab/simulation/platform.js';
import type { SimulatedServers } from '../../../src/lab/simulation/servers.js';
import { simulate } from '../../../src/lab/simulation/simulation.js';
import type { Plan } from '../../../src/planner/plan.js';
import { runFolder } from '../../../src/engine/journal/run-folder.js';
import type { RunState } from '../../../src/engine/journal/run-state.js';
import type { GateProgress } from '../../../src/engine/gate/wait-for-gate.js';
import {
  resumeRun,
  type LifecycleEnd,
  type RunPorts,
  startRun,
} from '../../../src/engine/lifecycle/lifecycle.js';
import { settingsFor } from '../../../src/engine/contract/settings.js';
import type { Services } from '../../../src/engine/observe/cluster-snapshot.js';
import { watched } from './model-run.js';
import { proveRest } from '../../../src/engine/run/prove-rest.js';

/** Result of a simulated run. */
export interface CompiledSchedule {
  readonly end: LifecycleEnd;
  readonly servers: SimulatedServers;
  /** Forbidden actions that were performed. */
  readonly breaches: readonly string[];
  /** One line for each event. */
  readonly events: readonly string[];
  readonly journal: string;
  readonly state: RunState | null;
}

/** Receives the events of a simulated run. `state` is null before the first journal record. */
export interface Observer {
  /** A gate has checked one sample. */
  readonly onGate: (progress: GateProgress, state: RunState | null) => void;
  /** A client's write was acknowledged. `services` is the state that all servers report at that time. */
  readonly onWrite: (services: Services, state: RunState | null) => void;
}

/** Runs a plan with this seed and number of faults. */
export type SimulateRun = (
  plan: Plan,
  seed: number,
  faults: number,
  observer?: Observer,
) => Promise<CompiledSchedule>;

/** The simulated runs of a test file are in one folder, which `end` removes. */
export async function simulatedRuns(): Promise<{
  readonly simulateRun: SimulateRun;
  readonly end: () => Promise<void>;
}> {
  const parent = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
  const home = await mkdtemp(join(parent, 'succession-simulation-'));
  let count = 0;
  return {
    simulateRun: (plan, seed, faults, observer) => {
      count += 1;
      return carriedOut(join(home, String(count)), plan, seed, faults, observer);
    },
    end: () => rm(home, { recursive: true }),
  };
}

/** A run that a fault has stopped is resumed after one minute, at most once for each fault. */
async function carriedOut(
  home: string,
  plan: Plan,
  seed: number,
  faults: number,
  observer?: Observer,
): Promise<CompiledSchedule> {
  const settings = settingsFor(2000, plan.expected.unavailableMs);
  const facts = { seed, faults, clients: 2, pauseMs: 100, down: [] };
  const events: string[] = [];
  const onEvent = (event: Parameters<typeof eventLine>[0]): void => void events.push(eventLine(event));
  const simulation = simulate({
    plan,
    settings,
    ...facts,
    onEvent,
    onEntry: ({ kind }) => {
      if (kind === 'acknowledged') observer?.onWrite(servicesOf(servers), state);
    },
  });
  const { servers, writeProbe, lock, now } = simulation;
  const breaches: string[] = [];
  let state: RunState | null = null;
  const host: RunPorts = {
    platform: watched(simulation.platform, servers, () => state, breaches),
    writeProbe,
    lock,
    now,
    elapsedMs: now,
    settings,
    by: 'simulation',
    version: 'test',
    sleep: async (ms) => servers.advance(ms),
    signal: new AbortController().signal,
    pauseRequested: () => false,
    proveRest: async (rest) => proveRest(rest),
    onProgress: (progress) => observer?.onGate(progress, state),
    onRecord: (_, after) => (state = after),
  };
  const folder = runFolder(home, 'run');
  const about = { purpose: 'simulation', cluster: 'simulated', clusterFile: '' } as const;
  let end = await startRun(host, { folder, ...about, plan, settings, simulation: facts });
  for (let left = faults; left > 0 && end.kind === 'stopped'; left -= 1) {
    servers.advance(60_000);
    end = await resumeRun(host, folder);
  }
  const journal = await readFile(folder.journal, 'utf8').catch(() => '');
  return { end, servers, breaches, events, journal, state };
}

function servicesOf(servers: SimulatedServers): Services {
  return new Map([...servers.servers.keys()].map((address) => [address, simulatedService(servers, address)]));
}
