// Predicts serving members and leader during a reconfiguration.

import {
  type Address,
  addressesIn,
  type Ensemble,
  ensembleOf,
  idOf,
  quorumOf,
} from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import type { StageState } from '../stage-state.js';
import { type StepKind, type ServerState, withSeed } from '../../model/stage.js';

export interface Prediction {
  /** Number of servers that can fail, in any combination, before the service ends. -1 without service. */
  readonly failureTolerance: number;
  /** In id order. */
  readonly serving: readonly Address[];
  readonly leader: Address | null;
}

/** The result of a step. The failure tolerance is the lowest one during the step and right after it. */
export interface StepPrediction extends Prediction {
  /** Number of elections that clients notice. */
  readonly elections: number;
}

export type ReconfigureState = StageState & { readonly configuration: Ensemble };

/**
 * The result of a state without further action. All members have the same list, so any quorum of it can
 * elect. A server that has joined but is in no list follows without a vote. A removed server continues to
 * follow until it loses its leader (our own measurement on 3.8.0), so it can serve, but does not count.
 */
export function predictReconfigure(stageState: ReconfigureState): Prediction {
  const { configuration, to } = stageState;
  const counts = (address: Address): boolean =>
    idOf(configuration, address) !== undefined || idOf(to, address) !== undefined;
  const running = stageState.servers.filter((server) => server.running).map((server) => server.address);
  const serving = running.filter((address) => counts(address));
  const voters = votersAmong(configuration, serving);
  const surplus = voters.length - quorumOf(configuration.length);
  const leader = leaderAmong(stageState, voters);
  if (surplus < 0 || leader === null) return { failureTolerance: -1, serving: [], leader: null };
  return { failureTolerance: surplus, serving: inIdOrder(stageState, serving), leader };
}

/**
 * The result of a step. For `add` and `remove`, the failure tolerance is the lower one of both lists, because
 * a quorum of each commits the change.
 */
export function predictReconfigureStep(
  stageState: ReconfigureState,
  kind: StepKind,
  host: Address,
): StepPrediction & { readonly after: ReconfigureState } {
  const before = predictReconfigure(stageState);
  const after = { ...afterStep(stageState, kind, host), leader: before.leader };
  const next = predictReconfigure(after);
  const moved = before.leader !== null && next.leader !== before.leader;
  return {
    ...next,
    after: { ...after, leader: next.leader },
    failureTolerance: Math.min(
      next.failureTolerance,
      changesList(kind) ? before.failureTolerance : next.failureTolerance,
    ),
    // A leader that is removed hands over to a follower. A leader that stops causes an election.
    elections: moved && next.leader !== null ? 1 : 0,
  };
}

/** Whether a step of this kind changes the list of the running ensemble. */
export function changesList(kind: StepKind): kind is 'add' | 'remove' {
  return kind === 'add' || kind === 'remove';
}

/** The list after `host` was added or removed. Throws `InvariantError` for a host outside the stage. */
export function changedList(stageState: ReconfigureState, kind: 'add' | 'remove', host: Address): Ensemble {
  const others = stageState.configuration.filter((member) => member.address !== host);
  if (kind === 'remove') return others;
  const id = idOf(stageState.to, host);
  invariant(id !== undefined, `${host} is a member after the stage`);
  return ensembleOf([...others, { id, address: host }]);
}

function afterStep(stageState: ReconfigureState, kind: StepKind, host: Address): ReconfigureState {
  const edited = (edit: Partial<ServerState>): ReconfigureState => ({
    ...stageState,
    servers: stageState.servers.map((server) => (server.address === host ? { ...server, ...edit } : server)),
  });
  switch (kind) {
    case 'seed':
      return {
        ...stageState,
        servers: stageState.servers.map((server) =>
          server.address === host ? withSeed(server, 'started') : server,
        ),
      };
    case 'move':
      return stageState;
    case 'fence':
      return edited({ fenced: true });
    case 'stop':
      return edited({ running: false });
    case 'add':
      return { ...edited({ holds: 'to' }), configuration: changedList(stageState, kind, host) };
    case 'remove':
      return { ...edited({ holds: 'nothing' }), configuration: changedList(stageState, kind, host) };
    case 'start':
    case 'restart':
      return edited({ running: true });
    case 'install':
    case 'update':
    case 'join':
      return edited({ running: true, fenced: false, installed: true });
  }
}

/**
 * The leader stays as long as it has a vote. Otherwise the highest id is elected, because all have the same
 * data.
 */
function leaderAmong(
  { leader, configuration }: ReconfigureState,
  voters: readonly Address[],
): Address | null {
  if (leader !== null && voters.includes(leader)) return leader;
  return configuration.findLast((member) => voters.includes(member.address))?.address ?? null;
}

function votersAmong(list: Ensemble, addresses: readonly Address[]): readonly Address[] {
  return addresses.filter((address) => idOf(list, address) !== undefined);
}

function inIdOrder({ from, to }: StageState, addresses: readonly Address[]): readonly Address[] {
  const id = (address: Address): number => idOf(to, address) ?? idOf(from, address) ?? 0;
  return addressesIn(from, to)
    .filter((address) => addresses.includes(address))
    .sort((a, b) => id(a) - id(b));
}
