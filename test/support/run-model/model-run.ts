// Runs of the real engine with a real journal on simulated servers, checked by simple rules.

import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect } from 'vitest';
import type { RunDirection } from '../../../src/engine/contract/next-command.js';
import { type Address, describeEnsemble, idOf } from '../../../src/model/ensemble.js';
import type { Plan } from '../../../src/planner/plan.js';
import type { ApprovalChannel, ApprovalScope } from '../../../src/engine/contract/approvals.js';
import type { LostMember } from '../../../src/engine/contract/lost-member.js';
import { reviewLosses } from '../../../src/engine/lifecycle/give-up-members.js';
import type { RunTasks } from '../../../src/engine/contract/task.js';
import type { TaskKind } from '../../../src/engine/contract/task-kinds.js';
import type { JournalRecord } from '../../../src/engine/journal/events.js';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import type { Platform } from '../../../src/engine/contract/platform.js';
import { type RunFolder, runFolder } from '../../../src/engine/journal/run-folder.js';
import { runsBeside } from './runs-beside.js';
import { foldJournal } from '../../../src/engine/journal/fold-journal.js';
import type { RunState } from '../../../src/engine/journal/run-state.js';
import {
  type NewRun,
  resumeRun,
  rollbackRun,
  type LifecycleEnd,
  type RunPorts,
  startRun,
} from '../../../src/engine/lifecycle/lifecycle.js';
import { type RunSettings, settingsFor } from '../../../src/engine/contract/settings.js';
import type { Services } from '../../../src/engine/observe/cluster-snapshot.js';
import { Crash, type ModelCluster, modelCluster } from './model-platform.js';
import type { SimulatedServers } from '../../../src/lab/simulation/servers.js';
import { evenServers } from './even-servers.js';
import { broken, rulesInTurn } from './naive-rules.js';
import { proveRest } from '../../../src/engine/run/prove-rest.js';
import type { Action } from '../../../src/engine/contract/action.js';
import { actionWords } from '../../../src/lab/simulation/platform.js';

/** The end of a session, or the crash that a test requested. */
export type Ending = LifecycleEnd | { readonly kind: 'crashed' };

/** A run of a plan, with its own servers and its own folder. */
export interface Trial {
  readonly plan: Plan;
  readonly cluster: ModelCluster;
  readonly folder: RunFolder;
  readonly settings: RunSettings;
  /** Forbidden actions that were performed. */
  readonly breaches: string[];
  /** Number of records written so far, over all sessions. */
  readonly records: JournalRecord[];
  /** Called when a record is on disk. Can throw a `Crash`. */
  onRecord: (record: JournalRecord, state: RunState) => void;
  pauseRequested: boolean;
  /** The operator confirms that no other process works on the run. */
  force: boolean;
  /** Change of the clock on the operator's machine, in ms. */
  clockSetMs: number;
  /** The tasks, and the checks that the operator ignores. */
  runTasks: RunTasks | null;
  ignored: readonly TaskKind[];
  /** What needs an approval, and where it is given. */
  approvals: ApprovalScope | undefined;
  approvalChannel: ApprovalChannel | null;
  /** Receives the state of the servers while the run waits for a person. */
  onServices: (services: Services) => void;
  signal: AbortSignal;
  /** Called each time the run waits. Other events can happen meanwhile. */
  onSleep: () => Promise<void>;
  /** A copy of the state folder, for another process that works on the same run and servers. */
  readonly copy: () => Promise<Trial>;
  /** The ports of a new process, and what it starts. */
  readonly session: () => readonly [RunPorts, NewRun];
  readonly start: () => Promise<Ending>;
  /** `lost`: the members that the operator names with `--down` and `--gone`. The operator accepts every risk. */
  readonly resume: (...lost: readonly LostMember[]) => Promise<Ending>;
  readonly rollback: (...lost: readonly LostMember[]) => Promise<Ending>;
  /** A run of another plan on the same servers. */
  readonly next: (plan: Plan) => Trial;
  readonly state: () => Promise<RunState>;
}

/** Options of a run. */
export interface TrialOptions {
  readonly down?: readonly Address[];
  /** Empty hosts for later plans. */
  readonly spares?: readonly Address[];
  readonly settings?: Partial<RunSettings>;
  readonly prover?: Pick<RunPorts, 'proveRest' | 'proveAhead'>;
}

/** The runs of a test file. */
export interface Trials {
  readonly of: (plan: Plan, options?: TrialOptions) => Promise<Trial>;
}

/**
 * A folder for the runs of a test file, removed after its last test. It is in memory if possible: thousands of journals
 * would wait for the disk at each record.
 */
export function trialsFolder(): Trials {
  const parent = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
  const home = mkdtempSync(join(parent, 'succession-model-'));
  mkdirSync(join(home, 'runs'));
  afterAll(() => rm(home, { recursive: true }));
  let count = 0;
  return {
    of: async (plan, options = {}) => {
      count += 1;
      return trialOf(plan, runFolder(home, `run-${count}`), options);
    },
  };
}

function clusterFor(plan: Plan, down: readonly Address[], spares: readonly Address[]): ModelCluster {
  const newMembers = [...plan.stages.flatMap((stage) => stage.fresh), ...spares];
  return modelCluster(
    evenServers({
      version: plan.zookeeper,
      ensemble: plan.from,
      newMembers,
      leader: plan.leader,
      down,
      keepsList: plan.stages.some((stage) => stage.method === 'reconfigure'),
      quorumKerberos: plan.quorumKerberos,
    }),
  );
}

function trialOf(
  plan: Plan,
  folder: RunFolder,
  {
    down = [],
    spares = [],
    settings = {},
    prover = { proveRest: async (rest) => proveRest(rest) },
  }: TrialOptions,
  cluster: ModelCluster = clusterFor(plan, down, spares),
): Trial {
  let known: RunState | null = null;
  const trial: Trial = {
    plan,
    cluster,
    folder,
    breaches: [],
    records: [],
    pauseRequested: false,
    force: false,
    clockSetMs: 0,
    runTasks: null,
    ignored: [],
    approvals: undefined,
    approvalChannel: null,
    onServices: () => undefined,
    // Fewer samples than in production, in the same order of events.
    settings: { ...settingsFor(2000, plan.expected.unavailableMs), pollMs: 1000, holdMs: 3000, ...settings },
    signal: new AbortController().signal,
    onRecord: () => undefined,
    onSleep: async () => undefined,
    copy: async () => {
      const copied = runFolder(`${folder.path}-copy-${trial.records.length}`, folder.run);
      await cp(folder.path, copied.path, { recursive: true });
      return trialOf(plan, copied, { settings }, cluster);
    },
    session: () => {
      const about = { purpose: 'apply', cluster: 'model', clusterFile: '/model.yaml' } as const;
      const observers = plan.observers?.from.map((observer) => ({ ...observer, served: true })) ?? [];
      return [
        host(),
        { ...about, folder, plan, settings: trial.settings, observers, approvals: trial.approvals },
      ];
    },
    start: () => ending(() => startRun(...trial.session())),
    resume: (...lost) => ending(() => goOn('resume', lost)),
    rollback: (...lost) => ending(() => goOn('rollback', lost)),
    next: (other) =>
      trialOf(other, runFolder(dirname(dirname(folder.path)), `${folder.run}-next`), { settings }, cluster),
    state: async () => {
      const reading = await readJournal(folder.journal);
      const state = reading.kind === 'read' ? foldJournal(reading.records) : null;
      if (state === null) throw new Error(`no run in ${folder.path}`);
      return state;
    },
  };
  const goOn = async (direction: RunDirection, lost: readonly LostMember[]): Promise<LifecycleEnd> => {
    const review =
      lost.length === 0 ? null : await reviewLosses(host(), await trial.state(), direction, lost);
    if (review?.kind === 'refused') return review;
    return (direction === 'resume' ? resumeRun : rollbackRun)(
      { ...host(), givenUp: review?.givenUp },
      folder,
    );
  };
  const { servers, platform, writeProbe } = cluster;
  const host = (): RunPorts => ({
    platform: watched(platform, servers, () => known, trial.breaches),
    writeProbe,
    lock: cluster.lock(),
    settings: trial.settings,
    signal: trial.signal,
    by: 'op@model',
    version: 'test',
    now: () => servers.now + trial.clockSetMs,
    elapsedMs: () => servers.now,
    sleep: async (ms) => {
      await trial.onSleep();
      servers.advance(ms);
    },
    pauseRequested: () => trial.pauseRequested,
    runsOfCluster: () => runsBeside(folder),
    ignored: trial.ignored,
    force: trial.force,
    ...(trial.approvalChannel === null ? {} : { approvalChannel: trial.approvalChannel }),
    ...(trial.runTasks === null ? {} : { runTasks: trial.runTasks }),
    ...prover,
    onProgress: () => undefined,
    onServices: (services) => trial.onServices(services),
    onRecord: (record, state) => {
      known = state;
      trial.records.push(record);
      trial.onRecord(record, state);
    },
  });
  return trial;
}

/** A platform whose actions are checked by the simple rules. Violations go to `breaches`. */
export function watched(
  platform: Platform,
  servers: SimulatedServers,
  known: () => RunState | null,
  breaches: string[],
): Platform {
  const forbidden = rulesInTurn(servers);
  const note = (breach: string | null, action: string): void => {
    if (breach !== null) breaches.push(`${action}: ${breach}`);
  };
  return {
    ...platform,
    perform: async (action, signal) => {
      const label = labelOf(action);
      const state = known();
      const number = state?.stages.at(-1)?.number;
      const stage = state?.plan.stages.find((one) => one.number === number);
      note(stage === undefined ? 'no stage has begun' : forbidden(action, stage), label);
      try {
        return await platform.perform(action, signal);
      } finally {
        if (stage !== undefined) note(broken(servers, stage), label);
      }
    },
  };
}

async function ending(work: () => Promise<LifecycleEnd>): Promise<Ending> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Crash) return { kind: 'crashed' };
    throw error;
  }
}

/** The state of the servers that must be equal after every sequence of events. */
export function standing({ cluster }: Trial): Readonly<Record<Address, string>> {
  return standingOf(cluster.servers);
}

/** The present state of these servers. */
export function standingOf(servers: SimulatedServers): Readonly<Record<Address, string>> {
  return Object.fromEntries(
    [...servers.servers.values()].map((server) => {
      const { address, process, enabled, data, diverged } = server;
      if (process === null) return [address, `down, ${enabled ? 'enabled' : 'disabled'}`];
      const read = describeEnsemble(server.list ?? []) === describeEnsemble(process.list);
      const files = read && server.serverId === process.serverId ? '' : ', other files';
      const role = servers.isSeenServing(address) ? 'serves' : 'idle';
      const where = `${process.serverId} of ${describeEnsemble(process.list)}`;
      const worth = `${data}${diverged ? ', differs' : ''}${enabled ? '' : ', disabled'}`;
      return [address, `${role} as ${where}${files}, ${worth}`];
    }),
  );
}

/** The expected state of the servers at the end of a plan. */
export function standingAt(trial: Trial, ensemble: Plan['from']): Readonly<Record<Address, string>> {
  return standingUnder(trial.cluster.servers, ensemble);
}

/** The expected state of these servers for `ensemble`. */
export function standingUnder(
  servers: SimulatedServers,
  ensemble: Plan['from'],
): Readonly<Record<Address, string>> {
  return Object.fromEntries(
    [...servers.servers.keys()].map((address) => {
      const id = idOf(ensemble, address);
      if (id === undefined) return [address, 'down, disabled'];
      return [address, `serves as ${id} of ${describeEnsemble(ensemble)}, complete`];
    }),
  );
}

function labelOf({ kind, address }: Action): string {
  return `${actionWords[kind]} ${address}`;
}

/** `stop 10.0.0.2` and so on, in the order of the requests. */
export function done(trial: Trial): readonly string[] {
  return trial.cluster.actions.map(labelOf);
}

/** Checks that no rule was broken, the servers have the expected state, and the lock is free. */
export function expectEnd(trial: Trial, ensemble: Plan['from'] = trial.plan.to): void {
  expect(trial.breaches).toEqual([]);
  expect(standing(trial)).toEqual(standingAt(trial, ensemble));
  expect(trial.cluster.held.by).toBeNull();
}

/** Calls `serverAction` once, `delayMs` after the end of the given action. */
export function afterAction(trial: Trial, label: string, serverAction: () => void, delayMs = 0): void {
  let pending = true;
  trial.cluster.trouble.afterAction = (action) => {
    if (!pending || labelOf(action) !== label) return;
    pending = false;
    if (delayMs === 0) serverAction();
    else trial.cluster.servers.later(delayMs, serverAction);
  };
}
