// Spontaneous changes of a state, and the states in which none must follow.

import { hearingAt, mustJoin, type Hearing } from '../../../../src/proof/zookeeper/election/hearing.js';
import { membersOf, type ServerSet } from '../../../../src/model/bit-set.js';
import { invariant } from '../../../../src/model/invariant.js';
import { elect } from '../../../../src/proof/zookeeper/election/election.js';
import { followersOf, type Setting } from './model-setting.js';
import { emptyDisk, isBetter, keyOf, servingIn, type World } from './model-world.js';

const maxWorlds = 200_000;

/** All states that these reach by spontaneous changes, including these. */
export function reachable(setting: Setting, worlds: readonly World[]): readonly World[] {
  const seen = new Map(worlds.map((world) => [keyOf(world), world]));
  for (const world of seen.values()) {
    for (const next of followersOf(setting, world)) {
      const key = keyOf(next);
      if (!seen.has(key)) seen.set(key, next);
    }
    invariant(seen.size <= maxWorlds, `a moment has at most ${maxWorlds} worlds`);
  }
  return [...seen.values()];
}

/**
 * Whether no further change is necessary if all servers except `asleep` retry: each server that must be able to join
 * has joined, and no election is certain, whatever data the candidates have.
 */
export function isAtRest(setting: Setting, world: World, asleep: ServerSet): boolean {
  const hearing = hearingOf(setting);
  const looking = setting.awake & ~servingIn(world) & ~asleep;
  if (world.sides.some(({ group }) => (group & setting.hung) !== 0)) return false;
  for (const server of membersOf(looking))
    if (world.sides.some(({ leader, group }) => mustFollow(setting, hearing, world, server, leader, group)))
      return false;
  return !mustElect(setting, hearing, world, looking);
}

function hearingOf({ topology, to }: Setting): Hearing {
  return hearingAt(topology, to);
}

function mustFollow(
  setting: Setting,
  hearing: Hearing,
  world: World,
  server: number,
  leader: number,
  group: ServerSet,
): boolean {
  const refuses = (world.disks[server] ?? emptyDisk).epoch > (world.disks[leader] ?? emptyDisk).epoch;
  if (refuses || isContested(setting, hearing, server) || isContested(setting, hearing, leader)) return false;
  // With two servers of one id, the last vote counts. It is certain only when both follow.
  const running = setting.awake | setting.hung;
  const sure = membersOf(group).filter((member) => (namesakesOf(hearing, member, running) & ~group) === 0);
  const heard = sure.reduce((set, member) => set | (1 << member), 0);
  return mustJoin(hearing, server, leader, heard);
}

function mustElect(setting: Setting, hearing: Hearing, world: World, looking: ServerSet): boolean {
  if (looking === 0) return false;
  const servers = membersOf(looking);
  if (servers.some((server) => isContested(setting, hearing, server))) return false;
  const diskOf = (server: number): World['disks'][number] => world.disks[server] ?? emptyDisk;
  const best = servers.filter((server) => !servers.some((other) => isBetter(diskOf(other), diskOf(server))));
  const holders = { from: looking & ~setting.to, to: looking & setting.to };
  const filled = looking & ~world.blank;
  return best.every(
    (server) => elect(setting.topology, { holders, current: filled & (1 << server), filled }).leader >= 0,
  );
}

function isContested({ awake, hung }: Setting, hearing: Hearing, server: number): boolean {
  return namesakesOf(hearing, server, awake | hung) !== 0;
}

function namesakesOf(hearing: Hearing, server: number, running: ServerSet): ServerSet {
  return membersOf(running)
    .filter((other) => other !== server && hearing.ids[other] === hearing.ids[server])
    .reduce((set, other) => set | (1 << other), 0);
}
