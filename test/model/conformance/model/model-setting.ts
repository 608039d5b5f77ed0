// Successors of a state, by the proof's model of an ensemble.

import { growSet, has, membersOf, type ServerSet } from '../../../../src/model/bit-set.js';
import { at } from '../../../../src/model/invariant.js';
import { stateWords } from '../../../../src/proof/explorer/state-store.js';
import { decoded, type ModelEvent } from '../../../../src/proof/explorer/protocol-model.js';
import { hasFalseStarts } from '../../../../src/proof/zookeeper/election/false-starts.js';
import { hearingAt, mayJoin } from '../../../../src/proof/zookeeper/election/hearing.js';
import type { EnsembleEventKind } from '../../../../src/proof/zookeeper/event.js';
import { ensembleModel, type BrokenRule, type EnsembleModel } from '../../../../src/proof/zookeeper/model.js';
import {
  addressesOfSet,
  type Topology,
  type StageEnsembles,
} from '../../../../src/proof/zookeeper/topology.js';
import type { ScriptStep } from '../../../../src/proof/zookeeper/script.js';
import { ensembleEncoding, type EnsembleState } from '../../../../src/proof/zookeeper/state.js';
import { emptyDisk, isBetter, servingIn, type DiskState, type Side, type World } from './model-world.js';

/** Values that are equal in all states of a moment. */
export interface Setting {
  readonly transition: StageEnsembles;
  readonly topology: Topology;
  /** Servers with the new list on their disk. */
  readonly to: ServerSet;
  /** Servers with a process that does not hang. */
  readonly awake: ServerSet;
  readonly hung: ServerSet;
  /** Servers with a process that only observes. They are not in `awake`. */
  readonly observing: ServerSet;
  /** Servers that have copied data as observers, and were no member since. */
  readonly seeded: ServerSet;
}

/** Events of the model. */
interface Emitted {
  readonly event: Readonly<ModelEvent<EnsembleEventKind>>;
  readonly after: Readonly<EnsembleState>;
  readonly broken: BrokenRule | null;
}

/** A step of a script, and the completed part of it. */
interface UnderWay {
  readonly kind: ScriptStep['kind'];
  readonly server: number;
  readonly phase: 'act' | 'down';
}

const models = new WeakMap<StageEnsembles, Map<string, EnsembleModel>>();
const noHolders: World['past'] = { holders: 0, holdersList: 0 };
const pointOf = { done: 1, act: 1, down: 2 };

/** Successors by spontaneous changes: a server joins, is elected with or without success, or drops a hanging server. */
export function followersOf(setting: Setting, world: World): readonly World[] {
  const projections = world.sides.length === 0 ? [null] : world.sides;
  return projections.flatMap((side, index) => {
    const emitted = expand(setting, world, side, null);
    const stillBlank = emitted
      .filter(({ event }) => event.kind === 'false-start')
      .reduce((blank, { after }) => blank & after.blank, world.blank);
    return [
      ...emitted.flatMap((one) => {
        if (one.event.kind === 'join' && side !== null)
          return joined(world, side, 1 << one.event.server, one.after);
        // The searching servers are the same for both sides.
        if (one.event.kind !== 'elect' || index > 0) return [];
        return elected(setting, world, one).flatMap((won) => [
          won,
          ...falseStarts(setting, world, won, one.event, stillBlank),
          ...lateVotes(setting, world, one),
        ]);
      }),
      ...(side === null || (side.group & setting.hung) === 0 ? [] : [withoutHung(setting, world, side)]),
    ];
  });
}

/** Successors after a step of a script. The list on the server's disk changes with the step. */
export function stepped(setting: Setting, world: World, step: UnderWay): World {
  const bit = 1 << step.server;
  const side = world.sides.find(({ group }) => (group & bit) !== 0) ?? world.sides[0] ?? null;
  const kinds: readonly EnsembleEventKind[] = [
    'stop',
    'wipe-and-start',
    'start-seeded',
    'go-down',
    'come-up',
  ];
  const done = expand(setting, world, side, step).find(({ event }) => kinds.includes(event.kind));
  if (done === undefined) throw new Error(`the model has no ${step.kind} of ${step.server}`);
  const { after, event } = done;
  const next = { ...world, blank: after.blank };
  const emptied = event.kind === 'wipe-and-start' ? wiped(next, step.server) : next;
  return side === null ? emptied : withSide(emptied, side, after);
}

/** The disk of a stopped server is emptied. */
export function wiped(world: World, server: number): World {
  return {
    ...world,
    blank: world.blank | (1 << server),
    complete: world.complete & ~(1 << server),
    disks: world.disks.map((disk, index) => (index === server ? emptyDisk : disk)),
  };
}

function expand(
  setting: Setting,
  world: World,
  side: Side | null,
  step: UnderWay | null,
): readonly Emitted[] {
  const model = modelOf(setting, step);
  const serving = servingIn(world);
  const others = serving & ~(side?.group ?? 0);
  const hanging = (side?.group ?? 0) & setting.hung;
  const { holders, holdersList } = side ?? world.past;
  const state = new Int32Array(stateWords);
  const next = new Int32Array(stateWords);
  const emitted: Emitted[] = [];
  const before: EnsembleState = {
    point: step === null ? pointOf.done : pointOf[step.phase],
    faults: 0,
    up: (setting.awake & ~others) | hanging,
    group: side?.group ?? 0,
    leader: side?.leader ?? -1,
    holders,
    holdersList,
    blank: world.blank,
    evicted: 0,
  };
  ensembleEncoding.encode(before, state);
  model.expand(state, next, () => {
    const after = decoded(ensembleEncoding, next);
    emitted.push({ event: { ...model.event }, after, broken: model.broken() });
  });
  return emitted;
}

function modelOf({ transition, topology, to, seeded }: Setting, step: UnderWay | null): EnsembleModel {
  const known = models.get(transition) ?? new Map<string, EnsembleModel>();
  models.set(transition, known);
  const key = `${to} ${seeded} ${step?.kind ?? ''} ${step?.server ?? ''}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  const script = {
    ...transition,
    leader: null,
    serving: [],
    servers: topology.addresses.map((address, server) => ({
      address,
      holds: (to & (1 << server)) !== 0 ? ('to' as const) : ('from' as const),
      running: false,
      fenced: false,
      installed: true,
      ...((seeded & (1 << server)) === 0 ? {} : { seed: 'started' as const }),
    })),
    steps:
      step === null
        ? []
        : addressesOfSet(topology, 1 << step.server).map((host) => ({ kind: step.kind, host, serving: [] })),
  };
  const model = ensembleModel(script, { faults: 0, beyond: true, canFinish: () => true });
  known.set(key, model);
  return model;
}

function joined(
  world: World,
  side: Side,
  servers: ServerSet,
  after: Side & Pick<World, 'blank'>,
): readonly World[] {
  const disk = world.disks[side.leader] ?? emptyDisk;
  // A server that has seen a later epoch refuses this leader permanently (`Learner.registerWithLeader`).
  if (world.disks.some(({ epoch }, server) => has(servers, server) && epoch > disk.epoch)) return [];
  const gains = has(world.complete, side.leader) ? servers : 0;
  const next = {
    ...world,
    blank: after.blank,
    complete: (world.complete & ~servers) | gains,
    disks: world.disks.map((one, server) => (has(servers, server) ? disk : one)),
  };
  return [withSide(next, side, after)];
}

/**
 * Servers that could elect a second leader agree on the first one, because one of them gets a late vote for it (M.9). The
 * proof needs no such event: it has refused the plan already, for the second leader.
 */
function lateVotes(
  { topology, to }: Setting,
  world: World,
  { event, after, broken }: Emitted,
): readonly World[] {
  if (broken !== 'split-brain') return [];
  const { finds } = hearingAt(topology, to);
  const { servers, voters } = event;
  return world.sides
    .filter(({ group }) => membersOf(group).some((sender) => (at(finds, sender) & voters) !== 0))
    .filter(({ leader }) => membersOf(servers).every((server) => has(at(finds, server), leader)))
    .flatMap((side) =>
      joined(world, side, servers, {
        ...side,
        group: side.group | servers,
        holders: side.holders | servers,
        blank: after.blank,
      }),
    );
}

function elected(setting: Setting, world: World, { event, after, broken }: Emitted): readonly World[] {
  const { server: leader, servers: group, voters } = event;
  if (!mayWin(setting, world, leader, voters | group)) return [];
  const diskOf = (server: number): DiskState => world.disks[server] ?? emptyDisk;
  const votingDisks = world.disks.filter((_, server) => ((voters | group) & (1 << server)) !== 0);
  const epoch = 1 + Math.max(diskOf(leader).epoch, ...votingDisks.map((disk) => disk.epoch));
  const disk: DiskState = { epoch, leader, moment: -1 };
  const misses = (world.complete & (voters | group) & ~world.blank) === 0;
  const side: Side = { leader, group, holders: after.holders, holdersList: after.holdersList };
  return [
    {
      ...world,
      sides: [...world.sides, side].sort((a, b) => a.leader - b.leader),
      past: noHolders,
      blank: after.blank,
      disks: world.disks.map((one, server) => ((group & (1 << server)) !== 0 ? disk : one)),
      complete: misses ? world.complete & ~group : world.complete | group,
      split: broken === 'split-brain' && world.split === 0 ? 1 : world.split,
      loss: broken === null ? world.loss : misses ? 2 : world.loss === 0 ? 1 : world.loss,
    },
  ];
}

/**
 * The election that leads to `won`, if its leader never serves (M.8): a follower that was behind has caught up, and can win
 * the next election. The proof's model says which servers are `stillBlank` in any case. The unused epoch is not counted,
 * because there is no limit to the number of false starts.
 */
function falseStarts(
  { topology, to, awake }: Setting,
  world: World,
  won: World,
  { server: leader, servers: group }: Emitted['event'],
  stillBlank: ServerSet,
): readonly World[] {
  if (!hasFalseStarts(topology.family)) return [];
  const hearing = hearingAt(topology, to);
  const disk = world.disks[leader] ?? emptyDisk;
  const following = growSet(group, awake & ~servingIn(world), (server, others) =>
    mayJoin(hearing, server, leader, others),
  );
  return membersOf(following & ~stillBlank)
    .filter((server) => isBetter(disk, world.disks[server] ?? emptyDisk))
    .map((server) => ({
      ...world,
      blank: world.blank & ~(1 << server),
      disks: world.disks.with(server, disk),
      complete: has(won.complete, leader) ? world.complete | (1 << server) : world.complete & ~(1 << server),
      loss: won.loss,
    }));
}

/** Whether no participant is known to have priority over this leader. Among empty disks, only the id counts. */
function mayWin({ topology, to }: Setting, world: World, leader: number, voters: ServerSet): boolean {
  const own = world.disks[leader] ?? emptyDisk;
  const idOf = (server: number): number =>
    ((to & (1 << server)) === 0 ? topology.ids.from : topology.ids.to)[server] ?? 0;
  return world.disks.every((disk, server) => {
    if ((voters & (1 << server)) === 0 || server === leader) return true;
    return !isBetter(disk, own) && (own.epoch > 0 || idOf(server) < idOf(leader));
  });
}

function withoutHung(setting: Setting, world: World, side: Side): World {
  const hanging = membersOf(side.group & setting.hung);
  return hanging.reduce<World>(
    (next, server) => stepped(setting, next, { kind: 'stop', server, phase: 'act' }),
    world,
  );
}

function withSide(world: World, side: Side, after: Side): World {
  const others = world.sides.filter((one) => one !== side);
  const { leader, group, holders, holdersList } = after;
  const sides = leader < 0 ? others : [...others, { leader, group, holders, holdersList }];
  return {
    ...world,
    sides: sides.sort((a, b) => a.leader - b.leader),
    past: sides.length === 0 ? { holders: side.holders, holdersList: side.holdersList } : noHolders,
  };
}
