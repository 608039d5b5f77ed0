// Applies the events of a scenario to all possible states of the model.

import { membersOf, type ServerSet } from '../../../../src/model/bit-set.js';
import type { Ensemble } from '../../../../src/model/ensemble.js';
import type { ZooKeeperFamily } from '../../../../src/model/family.js';
import { invariant, at } from '../../../../src/model/invariant.js';
import { topologyOf } from '../../../../src/proof/zookeeper/topology.js';
import { reachable } from './model-rest.js';
import { stepped, wiped, type Setting } from './model-setting.js';
import { distinctWorlds, emptyDisk, type World } from './model-world.js';
import { listOf, type Event, type Scenario } from '../scenarios/scenario.js';

/** A scenario in progress: all states that are possible now. */
export interface CompiledSchedule {
  readonly setting: Setting;
  readonly worlds: readonly World[];
}

/** Initial state of a scenario: all members of the first list serve, and its leader leads. */
export function compiledAtStart(scenario: Scenario, family: ZooKeeperFamily): CompiledSchedule {
  const { from } = scenario;
  const setting = settingOf(from, scenario.between ?? scenario.to, family);
  const { topology } = setting;
  const group = topology.views.from.members;
  const leader = topology.addresses.findIndex((_, server) => topology.ids.from[server] === scenario.leader);
  const holdersList = topology.unchanged ? 1 : 0;
  const disk = { epoch: 1, leader, moment: -1 };
  const world: World = {
    sides: [{ leader, group, holders: group, holdersList }],
    past: { holders: 0, holdersList: 0 },
    blank: topology.all & ~group,
    disks: topology.addresses.map((_, server) => ((group & (1 << server)) === 0 ? emptyDisk : disk)),
    complete: group,
    split: 0,
    loss: 0,
  };
  return { setting: { ...setting, awake: group }, worlds: [world] };
}

const noProcess = { awake: 0, hung: 0, observing: 0, seeded: 0 };

function settingOf(from: Ensemble, to: Ensemble, family: ZooKeeperFamily): Setting {
  const transition = { from, to, family, fresh: [] };
  const topology = topologyOf(transition);
  return { transition, topology, to: topology.unchanged ? topology.all : 0, ...noProcess };
}

/**
 * For a scenario with an intermediate list: from the first event with the last list on, the intermediate list is the
 * old one.
 */
function turnedTo(scenario: Scenario, compiled: CompiledSchedule, event: Event): CompiledSchedule {
  const { between } = scenario;
  const { setting } = compiled;
  if (between === undefined || !('list' in event) || event.list !== 'to') return compiled;
  if (setting.transition.from === between) return compiled;
  invariant((setting.awake & ~setting.to) === 0, `${scenario.name}: all servers have the intermediate list`);
  const next = settingOf(between, scenario.to, setting.transition.family);
  const places = setting.topology.addresses.map((address) => next.topology.addresses.indexOf(address));
  invariant(!places.includes(-1), `${scenario.name}: no server leaves with the intermediate list`);
  const moved = (set: ServerSet): ServerSet =>
    membersOf(set).reduce((all, server) => all | (1 << at(places, server)), 0);
  const place = (server: number): number => (server < 0 ? server : at(places, server));
  const added = next.topology.all & ~moved(setting.topology.all);
  const worlds = compiled.worlds.map((world): World => ({
    ...world,
    sides: world.sides.map(({ leader, group, holders }) => ({
      leader: place(leader),
      group: moved(group),
      holders: moved(holders),
      holdersList: 0 as const,
    })),
    past: { holders: moved(world.past.holders), holdersList: 0 },
    blank: moved(world.blank) | added,
    disks: next.topology.addresses.map((_, server) => {
      const disk = world.disks[places.indexOf(server)] ?? emptyDisk;
      return { ...disk, leader: place(disk.leader) };
    }),
    complete: moved(world.complete),
  }));
  return { setting: { ...next, awake: moved(setting.awake), hung: moved(setting.hung) }, worlds };
}

/** The possible states after an event. Spontaneous changes can happen before it. */
export function applyEvent(scenario: Scenario, compiled: CompiledSchedule, event: Event): CompiledSchedule {
  const { setting, worlds } = turnedTo(scenario, compiled, event);
  if (!('server' in event)) return { setting, worlds };
  const server = setting.topology.addresses.indexOf(event.server);
  invariant(server >= 0, `${event.server} is in one of the lists`);
  const bit = 1 << server;
  const stopped = { ...setting, observing: setting.observing & ~bit };
  const down = { ...stopped, awake: setting.awake & ~bit, hung: setting.hung & ~bit };
  const up = { ...down, awake: setting.awake | bit };
  const before = reachable(setting, worlds);
  const ended = (kind: 'stop' | 'restart'): readonly World[] =>
    reachable(
      down,
      each(before, (world) => stepped(setting, world, { kind, server, phase: 'act' })),
    );
  switch (event.kind) {
    case 'seed':
      return { setting: { ...setting, observing: setting.observing | bit }, worlds: before };
    case 'broken-seed':
      return { setting, worlds: before };
    case 'stop':
    case 'crash':
      if (stopped.observing !== setting.observing) return { setting: stopped, worlds: before };
      return { setting: down, worlds: ended('stop') };
    case 'install':
    case 'update': {
      const list = listOf(scenario, event.list);
      invariant(list === setting.transition.to, `${scenario.name}: ${event.server} gets the new list`);
      const next = { ...up, to: setting.to | bit, seeded: setting.seeded & ~bit };
      // The proof calls the first start of a seeded member an installation.
      const kind = (setting.seeded & bit) === 0 ? event.kind : 'install';
      if (kind === 'install')
        return {
          setting: next,
          worlds: each(before, (world) =>
            stepped(event.kind === 'install' ? next : setting, world, { kind, server, phase: 'act' }),
          ),
        };
      const between = (setting.awake & bit) === 0 && (setting.hung & bit) === 0 ? before : ended('restart');
      return {
        setting: next,
        worlds: each(between, (world) => stepped(down, world, { kind, server, phase: 'down' })),
      };
    }
    case 'start':
      return {
        setting: up,
        worlds: each(before, (world) => stepped(setting, world, { kind: 'start', server, phase: 'act' })),
      };
    case 'restart':
      return {
        setting: up,
        worlds: each(ended('restart'), (world) =>
          stepped(down, world, { kind: 'restart', server, phase: 'down' }),
        ),
      };
    case 'wipe':
      return { setting, worlds: each(before, (world) => wiped(world, server)) };
    case 'hang':
      return { setting: { ...down, hung: setting.hung | bit }, worlds: before };
    case 'wake':
      return { setting: up, worlds: before };
  }
}

function each(worlds: readonly World[], change: (world: World) => World): readonly World[] {
  return distinctWorlds(worlds.map(change));
}
