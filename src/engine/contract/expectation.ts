// What a gate must see: which servers serve, which are stopped, and their server lists.

import { type Address, type Ensemble, idOf } from '../../model/ensemble.js';
import type { StageState } from '../../planner/stage-state.js';
import type { ServerState } from '../../model/stage.js';
import type { FailureCode } from './failure.js';

export interface Expectation {
  readonly serving: readonly Address[];
  /** Can run: those that serve, and those that are predicted to have no leader yet. */
  readonly running: readonly Address[];
  /** Must refuse connections. */
  readonly stopped: readonly Address[];
  /** The server list that each running server must have loaded. */
  readonly lists: ReadonlyMap<Address, Ensemble>;
  /** Their data are known to differ, so their digest mismatches are ignored. */
  readonly distrusted: readonly Address[];
  /** Unlisted observers that must have copied the data; absent: none. */
  readonly seeds?: readonly Address[];
  /** Those of `seeds` that are a second server beside a member. The ports of their address are the member's. Absent: none. */
  readonly secondServers?: readonly Address[];
  /** Observers that can run although the servers do not list them. The leader then counts them as followers. Absent: none. */
  readonly unlistedObservers?: readonly Address[];
  /** Started from an empty disk in this run; absent: none. */
  readonly startedEmpty?: readonly Address[];
  /** The host of the present step: it can be silent while it starts. Null outside a step. */
  readonly host: Address | null;
}

/** What must be seen in `stageState`, where `serving` are predicted to serve. `others`: the other addresses of the run. */
export function expectationOf(
  stageState: StageState,
  serving: readonly Address[],
  host: Address | null,
  others: readonly Address[],
): Expectation {
  const running = stageState.servers.filter((server) => server.running);
  const known = stageState.servers.map((server) => server.address);
  return {
    serving,
    running: running.map((server) => server.address),
    stopped: [
      ...stageState.servers
        .filter((server) => !server.running && server.seeded === undefined)
        .map((server) => server.address),
      ...others.filter((address) => !known.includes(address)),
    ],
    lists: new Map(running.flatMap((server) => listOf(stageState, server))),
    distrusted: running.filter((server) => !server.installed).map((server) => server.address),
    host,
  };
}

/** The server list that a server must have loaded. One that is in no list can have any. */
function listOf(
  { configuration, from, to }: StageState,
  { address, holds }: ServerState,
): readonly (readonly [Address, Ensemble])[] {
  if (configuration === undefined) return [[address, holds === 'to' ? to : from]];
  return idOf(configuration, address) === undefined ? [] : [[address, configuration]];
}

/** `alarm`: stops the run if it lasts. */
export interface Condition {
  /** Stable, e.g. `one-leader`. Unique within a gate. A platform adds its own conditions. */
  readonly code: string;
  readonly label: string;
  readonly state: 'pass' | 'wait' | 'alarm';
  /** The observation in a few words. */
  readonly seen: string;
  /** Set when `state` is `alarm`. */
  readonly failureCode: FailureCode | null;
  /** The addresses that an alarm is about. */
  readonly about: readonly Address[];
}
