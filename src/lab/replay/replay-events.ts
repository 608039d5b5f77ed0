// Translates a counterexample into actions on real servers.

import type { Address } from '../../model/ensemble.js';
import type { StepKind } from '../../model/stage.js';
import { isBrokenByElection, type EnsembleTraceStep } from '../../proof/zookeeper/trace.js';
import { membersOf, type ServerSet } from '../../model/bit-set.js';
import { InvariantError, at } from '../../model/invariant.js';
import type { Refutation } from '../../proof/script-proof.js';
import { compileSchedule, type CompiledSchedule } from '../../proof/zookeeper/compiled-schedule.js';
import { addressesOfSet } from '../../proof/zookeeper/topology.js';
import type { Script } from '../../proof/zookeeper/script.js';
import { describeTraceStep, lostWriteOf } from '../../proof/zookeeper/counterexample.js';

export type ServerAction =
  /** Make this member the leader before the first step. */
  | { readonly kind: 'lead'; readonly host: Address }
  /** A step, or the part of it that stops or starts a server. */
  | { readonly kind: 'down' | 'up' | 'fence'; readonly step: StepKind; readonly host: Address }
  | { readonly kind: 'crash' | 'restart'; readonly host: Address }
  /** Halt these until their leader has dropped them. */
  | { readonly kind: 'cut'; readonly hosts: readonly Address[] }
  /** Halt the leader until the other running servers have dropped it. */
  | { readonly kind: 'stall'; readonly host: Address }
  /** Halt or resume these without waiting. */
  | { readonly kind: 'silence' | 'wake'; readonly hosts: readonly Address[] }
  /** Wait until these serve. `gate` prints no line if they do. */
  | { readonly kind: 'serve' | 'gate'; readonly hosts: readonly Address[] }
  /** Make a write that only `holders` receive. `others` follow the same leader. */
  | { readonly kind: 'write'; readonly holders: readonly Address[]; readonly others: readonly Address[] }
  /** Check whether two running servers have the same id. */
  | { readonly kind: 'duplicate-ids' }
  /** Check whether these never serve. */
  | { readonly kind: 'stuck'; readonly hosts: readonly Address[] }
  /** Resume all servers and take the remaining steps. */
  | { readonly kind: 'finish' }
  /** Look up the write on every member. */
  | { readonly kind: 'verify-writes' };

/** An event of the counterexample, and the actions that reproduce it. */
export interface ReplayEvent {
  readonly predicted: string;
  readonly changes: readonly ServerAction[];
}

/** The events of a counterexample: first the initial state, last the broken rule. */
export function replayEvents(script: Script, refutation: Refutation): readonly ReplayEvent[] {
  const compiled = compileSchedule(script);
  const { trace, counterexample, broken } = refutation;
  const election = isBrokenByElection(broken);
  const told = election ? trace.slice(0, -1) : trace;
  const lost = election ? lossOf(compiled, trace) : null;
  const start = opening(compiled, trace);
  const events: ReplayEvent[] = [{ predicted: counterexample[0] ?? '', changes: start.changes }];
  const write = (index: number): readonly ReplayEvent[] =>
    lost?.moment === index
      ? [
          {
            predicted: counterexample.at(-3) ?? '',
            changes: writeActions(compiled, at(trace, index), lost.holders),
          },
        ]
      : [];
  for (const [index, step] of told.entries()) {
    events.push(...write(index));
    if (index < start.length) continue;
    const predicted = describeTraceStep(compiled, step) ?? '';
    events.push({ predicted, changes: actionsOf(compiled, trace, index) });
  }
  return [...events, ...write(told.length), ...endingOf(compiled, refutation)];
}

/** Without a known first leader, the server that is elected before the first step leads from the start. */
function opening(
  compiled: CompiledSchedule,
  trace: readonly EnsembleTraceStep[],
): { readonly changes: readonly ServerAction[]; readonly length: number } {
  const first = at(trace, 0);
  const lead = (server: number): readonly ServerAction[] => [
    { kind: 'lead', host: at(compiled.topology.addresses, server) },
  ];
  if (first.before.leader >= 0) return { changes: lead(first.before.leader), length: 0 };
  if (first.event.kind !== 'elect') return { changes: [], length: 0 };
  const others = trace.findIndex(({ event }, index) => index > 0 && event.kind !== 'join');
  return { changes: lead(first.event.server), length: Math.max(1, others) };
}

function lossOf(
  compiled: CompiledSchedule,
  trace: readonly EnsembleTraceStep[],
): { readonly holders: ServerSet; readonly moment: number | null } {
  const { holders } = lostWriteOf(compiled, at(trace, trace.length - 1));
  return { holders, moment: writeMoment(trace, holders) };
}

function writeActions(
  { topology }: CompiledSchedule,
  { before }: EnsembleTraceStep,
  holders: ServerSet,
): readonly ServerAction[] {
  const others = addressesOfSet(topology, before.group & ~holders);
  return [{ kind: 'write', holders: addressesOfSet(topology, holders), others }];
}

function actionsOf(
  compiled: CompiledSchedule,
  trace: readonly EnsembleTraceStep[],
  index: number,
): readonly ServerAction[] {
  const { event, before } = at(trace, index);
  const host = event.server < 0 ? '' : at(compiled.topology.addresses, event.server);
  const step = at(compiled.points, before.point).kind ?? 'start';
  const quiet = leavesLeaderless(trace, index) ? silenceActions(compiled, trace, index) : [];
  switch (event.kind) {
    case 'gate':
      return wakeAndWait(compiled, 'gate', at(compiled.points, before.point).serving);
    case 'join':
      return wakeAndWait(compiled, 'serve', 1 << event.server);
    case 'elect':
      return electActions(compiled, at(trace, index));
    // The race inside a follower can't be forced. A leader that stalls at once leaves the same data.
    case 'false-start':
      return [...electActions(compiled, at(trace, index)), { kind: 'stall', host }];
    // A trace with an eviction is never replayed.
    case 'evict':
    case 'crash':
      return [...quiet, { kind: 'crash', host }];
    case 'restart':
    case 'revive':
      return [{ kind: 'restart', host }];
    case 'cut':
      return hostsAction(compiled, 'cut', event.servers);
    case 'dissolve':
      return [...quiet, { kind: 'stall', host }];
    case 'stop':
    case 'go-down':
      return [...quiet, { kind: 'down', step, host }];
    case 'fence':
      return [{ kind: 'fence', step, host }];
    case 'wipe-and-start':
    case 'start-seeded':
    case 'come-up':
      return [{ kind: 'up', step, host }];
  }
}

/** Whether the leader is lost in this event. */
function leavesLeaderless(trace: readonly EnsembleTraceStep[], index: number): boolean {
  const next = trace[index + 1];
  return at(trace, index).before.leader >= 0 && next !== undefined && next.before.leader < 0;
}

/** Servers that do not take part in the next election must be silent before it can start. */
function silenceActions(
  compiled: CompiledSchedule,
  trace: readonly EnsembleTraceStep[],
  index: number,
): readonly ServerAction[] {
  const election = trace.slice(index + 1).find(({ event }) => event.kind === 'elect');
  if (election === undefined) return [];
  const { event, before } = at(trace, index);
  const bystanders = before.up & ~votersInEvent(election) & ~(1 << event.server);
  return hostsAction(compiled, 'silence', bystanders);
}

function electActions(compiled: CompiledSchedule, step: EnsembleTraceStep): readonly ServerAction[] {
  const { event, before } = step;
  const voters = votersInEvent(step);
  const bystanders = before.up & ~voters & ~before.group;
  return [
    ...hostsAction(compiled, 'silence', bystanders),
    ...hostsAction(compiled, 'wake', voters),
    ...hostsAction(compiled, 'serve', event.servers),
  ];
}

function votersInEvent({ event }: EnsembleTraceStep): ServerSet {
  return event.voters | event.servers;
}

function wakeAndWait(
  compiled: CompiledSchedule,
  wait: 'serve' | 'gate',
  hosts: ServerSet,
): readonly ServerAction[] {
  return [...hostsAction(compiled, 'wake', hosts), ...hostsAction(compiled, wait, hosts)];
}

function hostsAction(
  compiled: CompiledSchedule,
  kind: 'cut' | 'silence' | 'wake' | 'serve' | 'gate',
  hosts: ServerSet,
): readonly ServerAction[] {
  return hosts === 0 ? [] : [{ kind, hosts: addressesOfSet(compiled.topology, hosts) }];
}

function endingOf(
  compiled: CompiledSchedule,
  { broken, trace, counterexample }: Refutation,
): readonly ReplayEvent[] {
  const predicted = counterexample.at(-1) ?? '';
  switch (broken) {
    case 'lost-write':
    case 'split-brain':
      return [
        {
          predicted: counterexample.at(-2) ?? '',
          changes: electActions(compiled, at(trace, trace.length - 1)),
        },
        { predicted, changes: [{ kind: 'finish' }, { kind: 'verify-writes' }] },
      ];
    case 'shared-id':
      return [{ predicted, changes: [{ kind: 'duplicate-ids' }] }];
    case 'stuck': {
      const last = at(trace, trace.length - 1).before.point;
      const point = compiled.points.slice(last).find(({ phase }) => phase === 'gate');
      return [
        {
          predicted,
          changes: [{ kind: 'stuck', hosts: addressesOfSet(compiled.topology, point?.serving ?? 0) }],
        },
      ];
    }
    case 'log-split':
    case 'log-lost-write':
    case 'log-stuck':
    case 'stale-server':
      throw new InvariantError(
        `broken assumption: only counterexamples of the ensemble are replayed, not ${broken}`,
      );
  }
}

/**
 * Index of the event before which the write must be made, so that only its holders receive it. Null when
 * there is none. At that moment there is a leader, the holders follow it, and no voter of the last election
 * syncs with it later. If possible, only the holders follow.
 */
function writeMoment(trace: readonly EnsembleTraceStep[], holders: ServerSet): number | null {
  const last = trace.at(-1);
  if (last === undefined) return null;
  const voters = last.event.voters & ~last.before.blank;
  const told = trace.slice(0, -1);
  const begun = told.findLastIndex(
    ({ event, before }) => event.kind === 'elect' || (event.kind === 'gate' && before.leader >= 0),
  );
  const synced = told.findLastIndex(
    ({ event }) => event.kind === 'join' && membersOf(voters).includes(event.server),
  );
  const moments = trace.flatMap(({ before }, index) => {
    const isRight =
      index > Math.max(begun, synced) && before.leader >= 0 && (before.group & holders) === holders;
    return isRight ? [{ index, alone: before.group === holders }] : [];
  });
  const best = moments.findLast((moment) => moment.alone) ?? moments.at(-1);
  return best?.index ?? null;
}
