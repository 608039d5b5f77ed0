// The sentences of an ensemble's counterexample.

import { has, membersOf, type ServerSet, setOf } from '../../model/bit-set.js';
import { at, invariant } from '../../model/invariant.js';
import {
  clause,
  commonEventSentence,
  electionClause,
  nameServers,
  noOtherOrder,
  openingSentence,
  sharedIdConsequence,
} from '../wording.js';
import { sharingId, type CompiledSchedule } from './compiled-schedule.js';
import type { BrokenRule } from './model.js';
import type { EnsembleState } from './state.js';
import type { View } from './topology.js';
import { isBrokenByElection, type EnsembleTraceStep } from './trace.js';

/**
 * One sentence or two for each event, and how the rule is broken. A lost write has three entries at the end:
 * who has the write, who is elected without it, and what happens to it.
 */
export function counterexampleOf(
  compiled: CompiledSchedule,
  broken: BrokenRule,
  trace: readonly EnsembleTraceStep[],
  end: EnsembleState,
): readonly string[] {
  const events = isBrokenByElection(broken) ? trace.slice(0, -1) : trace;
  return [
    openingSentence(compiled.topology, trace[0]?.before ?? end),
    ...events.flatMap((step) => describeTraceStep(compiled, step) ?? []),
    ...ending(compiled, broken, trace, end),
  ];
}

/** Null for an event that no server notices. */
export function describeTraceStep(
  compiled: CompiledSchedule,
  { event, before }: EnsembleTraceStep,
): string | null {
  const { topology } = compiled;
  const { kind, server } = event;
  const host = topology.addresses[server] ?? '';
  const target = before.leader === server ? `${host}, the leader,` : host;
  switch (kind) {
    case 'crash':
    case 'cut':
    case 'dissolve':
    case 'revive':
    case 'join':
      return commonEventSentence(topology, { ...event, kind }, before.leader);
    case 'evict':
      return `${target} is evicted.`;
    case 'restart':
      return `${host} starts again with ${listAt(compiled, before, server)}.`;
    case 'elect':
      return `${electionClause(topology, event)}, with ${listAt(compiled, before, server)}.`;
    case 'false-start':
      return `${host} is elected and copies its data to ${nameServers(topology, event.servers)}, but never serves (ZOOKEEPER-4685).`;
    case 'gate':
      return null;
    case 'stop':
      return `Step: ${target} is stopped.`;
    case 'fence':
      return `Step: ${host} is fenced.`;
    case 'wipe-and-start':
      return `Step: ${host} starts with an empty disk and ${listAt(compiled, before, server, 2)}.`;
    case 'start-seeded':
      return `Step: ${host} starts with the data of its seed and ${listAt(compiled, before, server, 2)}.`;
    case 'go-down':
      return `Step: ${target} stops to restart.`;
    case 'come-up':
      return `Step: ${host} starts with ${listAt(compiled, before, server, 1)}.`;
  }
}

function ending(
  compiled: CompiledSchedule,
  broken: BrokenRule,
  trace: readonly EnsembleTraceStep[],
  { point, up, group }: EnsembleState,
): readonly string[] {
  const { topology, points } = compiled;
  const { to, serving } = at(points, point);
  switch (broken) {
    case 'lost-write':
    case 'split-brain': {
      const last = trace.at(-1);
      invariant(last?.event.kind === 'elect', 'an election loses the write');
      return lossOf(compiled, broken, last);
    }
    case 'shared-id': {
      const server = membersOf(up).find((running) => (sharingId(topology, running, to) & up) !== 0) ?? 0;
      const both = (sharingId(topology, server, to) & up) | (1 << server);
      const id = at(has(to, server) ? topology.ids.to : topology.ids.from, server);
      return [`${nameServers(topology, both)} both run with id ${id}. ${sharedIdConsequence}`];
    }
    case 'stuck': {
      const expected = clause(topology, serving, 'serves', 'serve');
      const present = clause(topology, group, 'serves', 'serve');
      return [
        `The gate waits until exactly ${expected}. Now ${present}, and no event leads to the expected state. ${noOtherOrder}`,
      ];
    }
  }
}

function lossOf(compiled: CompiledSchedule, broken: BrokenRule, last: EnsembleTraceStep): readonly string[] {
  const { topology, points } = compiled;
  const { event, before } = last;
  const { holders, view } = lostWriteOf(compiled, last);
  const { from, to } = topology.views;
  const leaderView = has(at(points, before.point).to | before.evicted, event.server) ? to : from;
  const quorum = (list: View): string => `a quorum of ${listName(compiled, list)} (${list.size} members)`;
  const leader = at(topology.addresses, event.server);
  const isSplit = broken === 'split-brain';
  // Without a second leader, the write is older than the last events: one of its holders can have stopped since.
  const write = isSplit
    ? clause(topology, holders, 'acknowledges', 'acknowledge')
    : `Earlier, ${nameServers(topology, holders)} acknowledged`;
  return [
    `${write} write W. This is ${quorum(view)}.`,
    `${isSplit ? 'At the same time, ' : ''}${electionClause(topology, event)}. This is ${quorum(leaderView)} without W.`,
    `${isSplit ? 'Two leaders acknowledge writes. ' : ''}When ${clause(topology, holders, 'follows', 'follow')} ${leader}, ZooKeeper truncates W. The write is lost.`,
  ];
}

/** The list that a server has in this state, or this many points of the script later. */
function listAt(
  compiled: CompiledSchedule,
  { point, evicted }: EnsembleState,
  server: number,
  later = 0,
): string {
  const { from, to } = compiled.topology.views;
  return listName(compiled, has(at(compiled.points, point + later).to | evicted, server) ? to : from);
}

function listName({ topology }: CompiledSchedule, view: View): string {
  if (topology.unchanged) return 'the server list';
  return view === topology.views.to ? 'the new server list' : 'the old server list';
}

/**
 * A write that an election loses. `holders`: a quorum of the last leader's list (`view`). None of them votes.
 * The easiest example has the write on the leader, and on servers that still serve.
 */
export function lostWriteOf(
  { topology }: CompiledSchedule,
  { event, before }: EnsembleTraceStep,
): { readonly holders: ServerSet; readonly view: View } {
  const view = before.holdersList === 0 ? topology.views.from : topology.views.to;
  const counted = topology.family === '3.5.4' ? view.knows.from | view.knows.to : topology.all;
  const rank = (server: number): number =>
    (server === before.leader ? 0 : 2) + (has(before.group, server) ? 0 : 1);
  const others = before.holders & ~(event.voters & ~before.blank) & counted;
  const holders = membersOf(others)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, view.quorum);
  return { holders: setOf(holders), view };
}
