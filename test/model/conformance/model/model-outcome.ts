// The outcomes of a scenario that the model allows.

import { has, membersOf, type ServerSet } from '../../../../src/model/bit-set.js';
import type { ZooKeeperFamily } from '../../../../src/model/family.js';
import { invariant, at } from '../../../../src/model/invariant.js';
import { applyEvent, compiledAtStart, type CompiledSchedule } from './model-events.js';
import { isAtRest, reachable } from './model-rest.js';
import { distinctWorlds, servingIn, type Certainty, type DiskState, type World } from './model-world.js';
import type { Likelihood, ModelMoment, ModelOutcome, RealMoment } from '../outcome.js';
import type { Letter, Scenario } from '../scenarios/scenario.js';

/**
 * The model's prediction for a scenario on this version family, given what was `seen` in a run. All possible states are
 * followed at once. Between two events, every change that the model allows can happen. At the end of a moment, every
 * necessary change has happened, except on servers that were seen asleep. From each moment, only the states with the
 * observed leader and serving members continue. The letters are the servers' addresses.
 */
export function modelOutcome(
  scenario: Scenario,
  family: ZooKeeperFamily,
  seen: readonly RealMoment[],
): ModelOutcome {
  const moments: ModelMoment[] = [];
  let compiled = compiledAtStart(scenario, family);
  for (const event of scenario.events) {
    if (event.kind === 'settle') {
      const { moment, ...next } = endMoment(compiled, moments.length, seen[moments.length]);
      moments.push(moment);
      compiled = next;
    } else {
      compiled = applyEvent(scenario, compiled, event);
    }
  }
  return {
    moments,
    split: likelihood(compiled.worlds.map(({ split }) => split)),
    // No server serves, so no server can miss a write.
    loss: likelihood(compiled.worlds.map(({ sides, loss }) => (sides.length === 0 ? 0 : loss))),
  };
}

function endMoment(
  { setting, worlds }: CompiledSchedule,
  index: number,
  seen: RealMoment | undefined,
): CompiledSchedule & { readonly moment: ModelMoment } {
  const { addresses } = setting.topology;
  const setOf = (wanted: readonly Letter[]): ServerSet =>
    addresses.reduce((set, letter, server) => (wanted.includes(letter) ? set | (1 << server) : set), 0);
  const letters = (set: ServerSet): readonly Letter[] =>
    membersOf(set)
      .map((server) => at(addresses, server))
      .sort();
  // A server in the middle of a change could be asleep or in any phase.
  const settled = seen === undefined || seen.restless ? undefined : seen;
  const asleep = settled === undefined ? ~0 : setOf(settled.asleep);
  const resting = reachable(setting, worlds).filter((world) => isAtRest(setting, world, asleep));
  invariant(resting.length > 0, 'in some world nothing more must happen');
  const fitting = resting.filter(
    (world) =>
      settled === undefined ||
      (servingIn(world) === setOf(settled.serving) && leadersIn(world) === setOf(settled.leaders)),
  );
  const last =
    fitting.length > 0 ? fitting.map((world) => withSeenEpochs(addresses, world, settled?.epochs)) : resting;
  const hasLeader = last.every(({ sides }) => sides.length > 0);
  return {
    moment: {
      mustServe: letters(resting.map(servingIn).reduce((common, set) => common & set, setting.topology.all)),
      mayServe: letters(resting.map(servingIn).reduce((any, set) => any | set, 0)),
      mayLead: letters(resting.map(leadersIn).reduce((any, set) => any | set, 0)),
      mayBeLeaderless: resting.some(({ sides }) => sides.length === 0),
      observing: letters(setting.observing),
      fits: fitting.length > 0,
    },
    setting: hasLeader ? { ...setting, seeded: setting.seeded | setting.observing } : setting,
    worlds: distinctWorlds(last.map((world) => written(world, index, setting.observing))),
  };
}

/**
 * A leader that is elected again before it serves uses up an epoch, which the model does not count. That matters after a
 * split: the members of the side with the later epoch refuse the other leader. So the epochs of the two sides get the
 * distance that their leaders reported.
 */
function withSeenEpochs(addresses: readonly Letter[], world: World, epochs: RealMoment['epochs']): World {
  if (epochs === undefined) return world;
  const sides = world.sides.map(({ leader, group }) => {
    const seen = epochs[at(addresses, leader)];
    invariant(seen !== undefined, `the leader ${at(addresses, leader)} has reported its epoch`);
    return { group, seen, counted: at(world.disks, leader).epoch };
  });
  const offset = Math.max(...sides.map(({ seen, counted }) => counted - seen));
  const disks = world.disks.map((disk, server) => {
    const side = sides.find(({ group }) => has(group, server));
    return side === undefined ? disk : { ...disk, epoch: side.seen + offset };
  });
  return { ...world, disks };
}

function leadersIn({ sides }: World): ServerSet {
  return sides.reduce((set, { leader }) => set | (1 << leader), 0);
}

/** All serving members have written, and all have these writes. So have the observers. */
function written(world: World, moment: number, observing: ServerSet): World {
  const serving = servingIn(world);
  const isSplit = world.sides.length > 1;
  const [side] = world.sides;
  invariant(!isSplit || observing === 0, 'no server observes during a split');
  const copied = side === undefined ? 0 : observing;
  const diskOf = (disk: DiskState, server: number): DiskState => {
    if ((copied & (1 << server)) !== 0) return { ...at(world.disks, side?.leader ?? -1), moment };
    return (serving & (1 << server)) === 0 ? disk : { ...disk, moment };
  };
  return {
    ...world,
    sides: world.sides.map((one) => ({ ...one, holders: one.group })),
    disks: world.disks.map(diskOf),
    blank: world.blank & ~copied,
    complete: serving === 0 ? world.complete : serving | copied,
    split: isSplit ? 2 : world.split,
    loss: isSplit ? 2 : world.loss,
  };
}

function likelihood(certainties: readonly Certainty[]): Likelihood {
  if (certainties.every((certainty) => certainty === 0)) return 'never';
  return certainties.every((certainty) => certainty === 2) ? 'certain' : 'possible';
}
