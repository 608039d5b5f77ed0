// Faults of a simulated cluster: its ports fail, give wrong answers or crash as a test requests.

import type { Address } from '../../../src/model/ensemble.js';
import { simulatedWriteProbe } from '../../../src/lab/simulation/write-probe.js';
import { actionWords, simulatedScript } from '../../../src/lab/simulation/platform.js';
import { freeLockNode, simulatedLock, type SimulatedLockNode } from '../../../src/lab/simulation/lock.js';
import { simulatedPlatform } from '../../../src/lab/simulation/platform.js';
import type { SimulatedServers } from '../../../src/lab/simulation/servers.js';
import type { WriteProbe } from '../../../src/engine/contract/write-probe.js';
import type { WriteProbeReading } from '../../../src/model/write-probe.js';
import type { ClusterLock } from '../../../src/engine/contract/cluster-lock.js';
import type { Action } from '../../../src/engine/contract/action.js';
import type { Outcome, Platform } from '../../../src/engine/contract/platform.js';
import type { ServiceObservation } from '../../../src/model/server-report.js';

/** The process under test dies. Nothing of it continues. */
export class Crash extends Error {
  override readonly name = 'Crash';
}

/** How an action fails: only its first `changes` changes are made (all when absent), and it ends like this. */
export interface Mishap {
  readonly changes?: number;
  readonly ends: 'failed' | 'unknown';
  /** The other changes are made later, after this time. */
  readonly restAfterMs?: number;
}

/** The faults of a cluster. Tests can change them at any time. */
export interface Trouble {
  /** Called before each action. `count` is the number of earlier actions. */
  mishap: (action: Action, count: number) => Mishap | null;
  /** Called after each change of an action. Can throw a `Crash`. */
  onAction: (count: number) => void;
  /** Called after each action that completed. */
  afterAction: (action: Action, count: number) => void;
  /** Changes the answer of a server. */
  service: (seen: ServiceObservation) => ServiceObservation;
  /** Hosts that do not respond. */
  readonly silent: Set<Address>;
  /** Hosts whose file with the server list changed after the start of their server. */
  readonly edited: Set<Address>;
  writeProbe: Partial<WriteProbeReading>;
  /** A write through this address never returns. */
  brokenWrites: Address | null;
  lock: 'answers' | 'unknown';
  /** Runs before each of the last actions of a run. */
  beforeEnd: (what: 'verify' | 'clear' | 'release' | 'released') => void;
}

/** The ports of an engine, the simulated servers, and the requested actions. */
export interface ModelCluster {
  readonly servers: SimulatedServers;
  readonly trouble: Trouble;
  readonly platform: Platform;
  readonly writeProbe: WriteProbe;
  /** The lock as seen by another process. */
  readonly lock: () => ClusterLock;
  /** Every requested action. */
  readonly actions: Action[];
  /** Number of completed changes. */
  readonly changes: { count: number };
  readonly held: SimulatedLockNode;
}

export function noTrouble(): Trouble {
  return {
    mishap: () => null,
    onAction: () => undefined,
    afterAction: () => undefined,
    service: (seen) => seen,
    silent: new Set(),
    edited: new Set(),
    writeProbe: {},
    brokenWrites: null,
    lock: 'answers',
    beforeEnd: () => undefined,
  };
}

/** The ports for these servers. */
export function modelCluster(servers: SimulatedServers): ModelCluster {
  const trouble = noTrouble();
  const actions: Action[] = [];
  const changes = { count: 0 };
  const held = freeLockNode();
  const inner = simulatedPlatform(servers);
  const platform: Platform = {
    ...inner,
    observeService: async (address, signal) => trouble.service(await inner.observeService(address, signal)),
    observeHost: async (address, signal, questions) =>
      trouble.silent.has(address)
        ? { kind: 'unknown', address, reason: 'no route to host', obstacle: 'no-answer' }
        : {
            ...(await inner.observeHost(address, signal, questions)),
            ...(trouble.edited.has(address)
              ? { ages: { processSeconds: 200, listSeconds: 100 } }
              : { ages: { processSeconds: 50, listSeconds: 300 } }),
          },
    perform: async (action) => {
      actions.push(action);
      return perform(servers, trouble, changes, action, actions.length - 1);
    },
    roundTrip: async (addresses, signal) => {
      const bad = addresses.find((one) => one === trouble.brokenWrites);
      return bad === undefined
        ? inner.roundTrip(addresses, signal)
        : { kind: 'failed', address: bad, reason: 'the write did not come back' };
    },
  };
  const writeProbe = troubledWriteProbe(servers, trouble);
  return {
    servers,
    trouble,
    platform,
    actions,
    changes,
    held,
    writeProbe,
    lock: () => troubledLock(servers, trouble, held),
  };
}

/** Performs an action as the simulation does, with the requested faults. */
function perform(
  servers: SimulatedServers,
  trouble: Trouble,
  done: { count: number },
  action: Action,
  count: number,
): Outcome {
  const mishap = trouble.mishap(action, count);
  const remedy = 'look at the host';
  let left = mishap?.changes ?? Infinity;
  const changes = simulatedScript(servers, action);
  for (const [at, doIt] of changes.entries()) {
    if (left === 0) {
      if (mishap?.restAfterMs !== undefined)
        servers.later(mishap.restAfterMs, () => {
          for (const rest of changes.slice(at)) if (rest() !== null) return;
        });
      break;
    }
    left -= 1;
    servers.advance(servers.delays.actionMs());
    const refusal = doIt();
    if (refusal !== null) return { kind: 'failed', reason: refusal, evidence: [], remedy };
    done.count += 1;
    trouble.onAction(done.count);
  }
  if (mishap) return { kind: mishap.ends, reason: 'the connection broke', evidence: [], remedy };
  trouble.afterAction(action, count);
  return { kind: 'done', evidence: [`did ${actionWords[action.kind]} ${action.address}`] };
}

function troubledWriteProbe(servers: SimulatedServers, trouble: Trouble): WriteProbe {
  // Few writes: thousands of runs only need to see whether writes are possible.
  const inner = simulatedWriteProbe(servers, { clients: 1, pauseMs: 500 });
  return {
    ...inner,
    read: () => ({ ...inner.read(), ...trouble.writeProbe }),
    verify: async (addresses, signal) => {
      trouble.beforeEnd('verify');
      return inner.verify(addresses, signal);
    },
    clear: async () => {
      trouble.beforeEnd('clear');
    },
  };
}

function troubledLock(servers: SimulatedServers, trouble: Trouble, held: SimulatedLockNode): ClusterLock {
  const inner = simulatedLock(servers, held);
  const silent = { kind: 'unknown', reason: 'no member responds' } as const;
  const answers = (): boolean => trouble.lock === 'answers';
  return {
    ...inner,
    acquire: async (holder, from, signal) => (answers() ? inner.acquire(holder, from, signal) : silent),
    release: async (token, signal) => {
      trouble.beforeEnd('release');
      if (!answers()) return silent;
      const released = await inner.release(token, signal);
      if (released.kind === 'released') trouble.beforeEnd('released');
      return released;
    },
    holder: async (signal) => (answers() ? inner.holder(signal) : silent),
  };
}
