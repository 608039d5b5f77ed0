// Finds the cheapest order of steps that the rules allow.

import { at } from '../../model/invariant.js';
import { count, membersOf, type ServerSet } from '../../model/bit-set.js';
import { isObservable, type Effect, type Moment, type ServerStep } from '../predict/predict.js';
import { type Topology } from '../../proof/zookeeper/topology.js';
import { cheapestPath } from '../search/cheapest-path.js';
import { isComplete, allowedSteps, type AllowedStep, type Strictness } from './rules.js';
import { type Dependent, earlyFailovers, timeWithoutQuorum } from './dependent-cost.js';
import type { RestartStepKind } from '../../model/stage.js';

/** Keys (`stepKey`) of steps that a proof has excluded. */
export type ExcludedSteps = ReadonlySet<string>;

/** What stays the same in all searches for one schedule. */
export interface StepSearch {
  readonly topology: Topology;
  readonly excluded: ExcludedSteps;
  readonly dependent: Dependent;
  /** See `StageState.known`. */
  readonly known: ServerSet;
}

export function stepKey(moment: Moment, { kind, server }: ServerStep): string {
  return `${momentKey(moment)} ${kind} ${server}`;
}

/**
 * The cheapest allowed steps that complete the stage. Null when there are none. Costs compare in this order:
 * steps without service, of which a stall counts as several; time without a quorum of the dependent service; steps that tolerate no failure; elections;
 * lost failure tolerance, summed over the steps; number of steps; how late new members join; failovers of the dependent
 * service; distance from ascending ids. A step counts twice if it interrupts the last serving member that clients know.
 */
export function cheapestSteps(
  search: StepSearch,
  start: Moment,
  strictness: Strictness,
): readonly AllowedStep[] | null {
  const { topology, excluded } = search;
  const first: Effect = { after: start, elections: 0, failureTolerance: 0, stalls: false };
  // A resumed run knows only what it observes. It must predict the same as this search.
  const mustBeObservable = strictness === 'strict' && isObservable(topology, first);
  const isUsable = (effect: Effect): boolean => !mustBeObservable || isObservable(topology, effect);
  const path = cheapestPath<Effect, AllowedStep>({
    start: first,
    keyOf: ({ after }) => momentKey(after),
    isGoal: (effect) => isComplete(topology, effect.after) && isUsable(effect),
    minCost: ({ after }) => minRest(topology, after),
    edgesFrom: (effect) =>
      (isUsable(effect) ? allowedSteps(topology, effect.after, strictness) : [])
        .filter((step) => excluded.size === 0 || !excluded.has(stepKey(effect.after, step)))
        .map((step) => ({ step, to: step.effect, cost: stepCost(search, effect.after, step) })),
  });
  return path?.map(({ step }) => step) ?? null;
}

/**
 * The parts of a cost, most important first, each with a number that its sum stays below in a stage. Together they fit into
 * one number below 2^53.
 */
const limits = [
  ['outages', 32],
  ['withoutDependent', 32],
  ['bare', 32],
  ['elections', 32],
  ['lost', 256],
  ['steps', 64],
  ['lateness', 256],
  ['failovers', 16],
  ['disorder', 128],
] as const;

/** A stall lasts `initLimit`, usually 20 s. Another step without service lasts about 3.5 s. */
const outagesPerStall = 6;

/** A part that is left out is 0. */
type Cost = Readonly<Partial<Record<(typeof limits)[number][0], number>>>;

/** One number that compares in the same way as the parts. */
function combined(cost: Cost): number {
  return limits.reduce((sum, [part, limit]) => sum * limit + (cost[part] ?? 0), 0);
}

function stepCost({ topology, dependent, known }: StepSearch, before: Moment, step: AllowedStep): number {
  const { kind, server, effect } = step;
  const { failureTolerance, elections } = effect;
  const bit = 1 << server;
  const leader = before.leader < 0 ? 0 : 1 << before.leader;
  return combined({
    outages: effect.stalls ? outagesPerStall : failureTolerance < 0 ? 1 : 0,
    withoutDependent: timeWithoutQuorum(topology, dependent, before, step),
    bare: failureTolerance === 0 ? 1 : 0,
    elections,
    lost: fullFailureTolerance(topology) - failureTolerance,
    steps: (before.serving & known) === bit ? 2 : 1,
    lateness: count(topology.newMembers & ~before.running & ~bit),
    failovers: earlyFailovers(topology, dependent, before, step),
    disorder: count(peersOf(topology, before, kind) & ~leader & (bit - 1)),
  });
}

/** Servers that still need a step of the same kind. */
function peersOf(topology: Topology, { running, to }: Moment, kind: RestartStepKind): ServerSet {
  if (kind === 'update' || topology.restarts) return topology.survivors & ~(to & running);
  return kind === 'stop' ? topology.outgoingMembers & running : topology.newMembers & ~running;
}

/** The failure tolerance of the larger list when all its members serve. */
function fullFailureTolerance({ views: { from, to } }: Topology): number {
  return Math.max(from.size - from.quorum, to.size - to.quorum);
}

/**
 * A lower limit for the remaining cost. Each member that stays and is not done must stop once, and an id that
 * passes to another server is free from the stop to the install. Each of these steps lowers the failure
 * tolerance by at least one. A leader that must stop causes an election.
 */
function minRest(topology: Topology, { running, to, fenced, installed, leader }: Moment): number {
  const updates = count(topology.survivors & ~(to & running & installed));
  const arrivals = count(topology.newMembers & ~(to & running & installed));
  const departures = topology.outgoingMembers & running;
  const fences = topology.outgoingMembers & ~fenced;
  const awaited = membersOf(topology.newMembers & ~running).filter(
    (server) => at(topology.predecessors, server) !== 0,
  );
  const vacating = awaited.reduce((set, server) => set | at(topology.predecessors, server), 0);
  const late = count(departures & vacating) + count(fences & vacating);
  const vacant = late + awaited.length;
  const leaderGoes = leader >= 0 && ((1 << leader) & (topology.outgoingMembers | ~to)) !== 0;
  return combined({
    bare: fullFailureTolerance(topology) <= 1 ? updates + vacant : 0,
    elections: leaderGoes ? 1 : 0,
    lost: updates + vacant,
    steps: updates + arrivals + count(departures) + count(fences),
    lateness: late,
  });
}

/** Equal for equal situations only. */
export function momentKey({
  running,
  from,
  to,
  fenced,
  installed,
  serving,
  leader,
  current,
  filled,
}: Moment): string {
  return `${running},${from},${to},${fenced},${installed},${serving},${leader},${current},${filled}`;
}
