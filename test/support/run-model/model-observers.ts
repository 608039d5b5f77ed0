// Stand-ins for observers: each has a server list in its file and one in its process.

import { type Address, type Ensemble, sameEnsemble } from '../../../src/model/ensemble.js';
import type { KnownObserver } from '../../../src/engine/contract/observer.js';
import type { Platform } from '../../../src/engine/contract/platform.js';
import type { ServiceObservation } from '../../../src/model/server-report.js';
import { examined } from '../examination.js';

/** The points at which a restart with a new list can be interrupted. */
export const breaks = ['before the file', 'before the stop', 'before the start', 'after the start'] as const;

/** An observer. A process without a leader does not serve. */
interface ModelObserver {
  file: Ensemble;
  process: Ensemble | null;
}

/** The observers, and the part of the platform that reaches them. */
export interface ModelObservers {
  readonly known: readonly KnownObserver[];
  readonly servers: ReadonlyMap<Address, ModelObserver>;
  readonly platform: Platform;
  /** Each observer that got a server list, in order. */
  readonly updates: string[];
  /** The highest number of observers without a process at one time. */
  readonly maxDown: () => number;
  /** Called at each point of a restart. Can throw. */
  atBreak: (point: (typeof breaks)[number], address: Address) => void;
  /** Whether a restarted observer finds the leader. */
  joins: (address: Address) => boolean;
}

/** Observers with the list `ensemble`. Those in `down` have no process, all others serve. */
export function modelObservers(
  addresses: readonly Address[],
  ensemble: Ensemble,
  down: readonly Address[] = [],
): ModelObservers {
  const servers = new Map(
    addresses.map((address): [Address, ModelObserver] => [
      address,
      { file: ensemble, process: down.includes(address) ? null : ensemble },
    ]),
  );
  const find = (address: Address): ModelObserver => {
    const server = servers.get(address);
    if (server === undefined) throw new Error(`${address} is no observer`);
    return server;
  };
  let maxDown = 0;
  const model: ModelObservers = {
    known: addresses.map((address, index) => ({
      id: 100 + index,
      address,
      served: !down.includes(address),
    })),
    servers,
    updates: [],
    maxDown: () => maxDown,
    atBreak: () => undefined,
    joins: () => true,
    platform: {
      examine: async (asked) => examined(asked),
      keepFiles: async () => ({ kind: 'no-data' }),
      furtherConditions: async () => [],
      seeds: null,
      dependent: null,
      observeHost: async (address) => {
        const { file, process } = find(address);
        const isStale = process !== null && !sameEnsemble(process, file);
        return {
          kind: 'observed',
          address,
          running: process !== null,
          process: process === null ? null : 'b/1/1',
          ...(isStale ? { isBehind: true } : {}),
          enabled: true,
          start: 'allowed',
          serverId: 100,
          ensemble: file,
          stamp: null,
          hasData: true,
        };
      },
      observeService: async (address) => {
        return observerService(address, find(address).process !== null && model.joins(address));
      },
      perform: async (action) => {
        if (action.kind !== 'switch-list' && action.kind !== 'write-list')
          throw new Error(`an observer gets no ${action.kind}`);
        const { address, ensemble: list } = action;
        const server = find(address);
        model.updates.push(address);
        model.atBreak('before the file', address);
        server.file = list;
        if (action.kind === 'write-list') return { kind: 'done', evidence: [] };
        model.atBreak('before the stop', address);
        server.process = null;
        maxDown = Math.max(maxDown, [...servers.values()].filter((one) => one.process === null).length);
        model.atBreak('before the start', address);
        server.process = list;
        model.atBreak('after the start', address);
        return { kind: 'done', evidence: [] };
      },
      roundTrip: () => Promise.reject(new Error('observers take no part in it')),
    },
  };
  return model;
}

/** The network answer of an observer, or of a server without a leader. */
export function observerService(address: Address, serves: boolean): ServiceObservation {
  return {
    address,
    port: 'open',
    mode: serves ? 'observer' : null,
    zxid: null,
    epoch: null,
    version: null,
    serverId: null,
    ensemble: null,
    syncedFollowers: null,
    leaderUptimeMs: null,
    digestMismatches: null,
    evidence: serves ? 'observer' : 'port open, not serving',
  };
}
