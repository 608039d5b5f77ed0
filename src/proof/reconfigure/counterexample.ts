// The sentences of a counterexample for a change of the server list.

import type { Violation } from '../explorer/explore.js';
import { traceOf, type TraceStep } from '../explorer/trace.js';
import { at } from '../../model/invariant.js';
import {
  clause,
  commonEventSentence,
  electionClause,
  nameServers,
  noOtherOrder,
  openingSentence,
  sharedIdConsequence,
} from '../wording.js';
import type { BrokenRule } from '../zookeeper/model.js';
import type { CompiledReconfiguration } from './compiled-schedule.js';
import { reaching } from './list-election.js';
import type { ListEventKind, ListModelOptions } from './list-event.js';
import { listModel } from './model.js';
import { listEncoding, type ListState, versionOf } from './state.js';

type ListTraceStep = TraceStep<ListState, ListEventKind>;

export function listCounterexample(
  compiled: CompiledReconfiguration,
  options: ListModelOptions,
  violation: Violation<BrokenRule>,
): readonly string[] {
  const { steps, end } = traceOf(listModel(compiled, options), listEncoding, violation);
  return [
    openingSentence(compiled, (steps[0] ?? end).before),
    ...steps.flatMap((step) => sentenceOf(compiled, step) ?? []),
    ...ending(compiled, violation.broken, end),
  ];
}

function sentenceOf(compiled: CompiledReconfiguration, { event, before }: ListTraceStep): string | null {
  const { kind, server } = event;
  const host = compiled.addresses[server] ?? '';
  const point = at(compiled.points, before.point);
  switch (kind) {
    case 'crash':
    case 'cut':
    case 'dissolve':
    case 'revive':
    case 'join':
      return commonEventSentence(compiled, { ...event, kind }, before.leader);
    case 'restart':
      return `${host} starts again.`;
    case 'elect':
      return `${electionClause(compiled, event)}.`;
    case 'propose': {
      const step = at(compiled.script.steps, point.phase === 'gate' ? point.step - 1 : point.step);
      return `Step: ${at(compiled.addresses, before.leader)} proposes to ${step.kind} ${step.host}.`;
    }
    case 'acknowledge':
      return `${host} acknowledges the proposal.`;
    case 'commit':
      return `${host} commits the change. The server list is ${listName(compiled, versionOf(before.active, server) + 1)}.`;
    case 'hand-over':
      return `${host} is not in the server list and hands over to another leader.`;
    case 'step':
      return `Step: ${host} ${stepVerbs[point.kind ?? ''] ?? 'needs no change of the server list'}.`;
    case 'refused':
    case 'activate':
    case 'gate':
      return null;
  }
}

const stepVerbs: Readonly<Record<string, string>> = {
  stop: 'is stopped',
  fence: 'is fenced',
  join: 'starts without a vote',
  start: 'starts',
};

function ending(
  compiled: CompiledReconfiguration,
  broken: BrokenRule,
  { event, before: state }: ListTraceStep,
): readonly string[] {
  const elected = electionClause(compiled, event);
  switch (broken) {
    case 'split-brain':
      return [
        `${at(compiled.addresses, state.leader)} leads a quorum of its server list: ${nameServers(compiled, state.group)}. At the same time, ${elected}. Two leaders acknowledge writes.`,
      ];
    case 'lost-write': {
      const voters = event.voters & ~state.blank;
      const list = listName(compiled, state.committed);
      if (reaching(state.logged, state.committed, voters) === 0 && state.committed > 0)
        return [`${elected}.`, `No voter has the change to the server list ${list}. The change is lost.`];
      const holders = clause(compiled, state.holders & ~voters, 'acknowledges', 'acknowledge');
      return [
        `${holders} write W. This is a quorum of the server list ${list}.`,
        `${elected}. No voter has W. The write is lost.`,
      ];
    }
    case 'shared-id': {
      const pair = compiled.sharedIds.find((both) => (state.up & both) === both) ?? 0;
      return [`${nameServers(compiled, pair)} both run with one id. ${sharedIdConsequence}`];
    }
    case 'stuck': {
      const { serving, version } = at(compiled.points, state.point);
      return [
        `The gate waits until ${clause(compiled, serving, 'serves', 'serve')} with the server list ${listName(compiled, version)}. No event leads to this state. ${noOtherOrder}`,
      ];
    }
  }
}

function listName({ lists }: CompiledReconfiguration, version: number): string {
  return at(lists, version)
    .members.map(({ id, address }) => `${id}:${address}`)
    .join(' ');
}
