// Which new members copy the data as unlisted observers, before another server stops.

import { type Address, type Ensemble, idOf } from '../../model/ensemble.js';
import { isSeeded, type ServerState } from '../../model/stage.js';
import type { StageState } from '../stage-state.js';
import type { PlannedAction } from './planned-step.js';

/** ZooKeeper accepts observers only with two voters or more, unless `standaloneEnabled=false`. */
const minVotersForSeed = 2;

/**
 * The seeds that a stage needs now. Without a leader, no server can copy data. A member that runs until it is
 * rebuilt has a second server as its seed.
 */
export function pendingSeeds(
  { seeds = [], servers, from }: StageState,
  leader: Address | undefined,
): readonly PlannedAction[] {
  const voters = servers.filter((server) => server.running).length;
  if (leader === undefined || voters < minVotersForSeed) return [];
  return servers
    .filter((server) => seeds.includes(server.address) && !server.installed && !isSeeded(server))
    .map((server) => ({ kind: 'seed', host: server.address, reason: seedReason(server, from, leader) }));
}

function seedReason({ address, running }: ServerState, from: Ensemble, leader: Address): string {
  if (address === leader) return 'a second server there tests the host, while every member still serves';
  if (running) return 'a second server there copies all data as an observer, while every member still serves';
  return idOf(from, address) === undefined
    ? 'it copies all data as an observer, while every member still serves'
    : 'it copies all data as an observer, before it votes again';
}
