// Stages for an ensemble that changes its own server list.

import { formatList } from '../../model/wording.js';
import {
  addressOf,
  idOf,
  renumbered,
  sameEnsemble,
  type Address,
  type Ensemble,
  ensembleOf,
} from '../../model/ensemble.js';
import { type Change, type Goal, missingFrom, resolveChange } from '../../model/change.js';
import { familyOf } from '../../model/family.js';
import { withAddedRestarts } from './add-restarts.js';
import { admitting, withUnusedIds } from './admit-stage.js';
import { buildStages, type BuiltStages, draftByRestart, rulesIn, type StageOptions } from './build-stages.js';
import { explainStage } from '../findings/explain-stage.js';
import type { Finding, StageKind } from '../plan.js';
import { provedSchedule } from '../schedule/proved-schedule.js';
import type { PlanRequest } from '../request.js';
import { membershipChange, type Transition } from './transition.js';
import { stateAtStart } from '../stage-state.js';
import { traitsOf } from '../platform-traits.js';

/**
 * Gives each new member an unused id if ids are free, so that the old member can stay until the new one
 * votes. Keeps ids that the target names.
 */
export function withFreeIds(request: PlanRequest): Change {
  const { change, idPolicy, current, observers = [] } = request;
  const isObserver = (address: Address): boolean => idOf(observers, address) !== undefined;
  if (idPolicy !== 'explicit' || (change.kind !== 'target' && change.kind !== 'edits')) return change;
  // Findings use the ids of the request.
  if (!resolveChange(current, idPolicy, change, observers).ok) return change;
  if (change.kind === 'target') {
    const remove = current.flatMap(({ address }) => (change.addresses.includes(address) ? [] : [address]));
    const joining = change.addresses.filter((address) => idOf(current, address) === undefined);
    const [promote, add] = [joining.filter(isObserver), joining.filter((address) => !isObserver(address))];
    return {
      kind: 'edits',
      replace: [],
      remove,
      add,
      rebuild: [],
      observers: { add: [], promote, demote: [] },
    };
  }
  const { add = [], promote = [], demote = [] } = change.observers ?? {};
  const replace = change.replace.filter((item) => !isObserver(item.old));
  const joining = replace.map((item) => item.new);
  return {
    ...change,
    replace: change.replace.filter((item) => isObserver(item.old)),
    remove: [...replace.map((item) => item.old), ...change.remove],
    add: [...joining.filter((address) => !isObserver(address)), ...change.add],
    observers: { add, promote: [...joining.filter(isObserver), ...promote], demote },
  };
}

/** Why a requested reconfiguration is impossible. Empty when it is possible or was not requested. */
export function reconfigureObstacles(request: PlanRequest, goal: Goal): readonly Finding[] {
  // `resizeObstacles` refuses a change of the size.
  if (request.reconfigure !== true || request.change.kind === 'replicas') return [];
  const { current, observers = [] } = request;
  if (sameEnsemble(current, goal.target) && sameEnsemble(observers, goal.observers)) return [];
  return [...obstaclesTo(request, goal)].map((reason) => ({
    rule: 'not-by-reconfiguration',
    severity: 'error',
    subject: 'the change',
    message: `Reconfiguration is not possible for this change: ${reason}.`,
    remedy: wayWithoutReconfiguration(request),
  }));
}

/** The servers of a cluster file report `reconfigEnabled=true` themselves, so nobody has typed `--reconfig`. */
function wayWithoutReconfiguration({ platform, cluster }: PlanRequest): string {
  const isTyped = cluster === null;
  if (traitsOf(platform).capabilities.editableServerList)
    return `Use restarts (reconfigEnabled=false${isTyped ? ', without --reconfig' : ''}), or a target that keeps every id and names none for new members (idPolicy: explicit).`;
  return isTyped ? 'Omit --reconfig.' : 'Plan for servers that run with reconfigEnabled=false.';
}

function* obstaclesTo(
  { current, zookeeper, idPolicy, quorumKerberos }: PlanRequest,
  { target, rebuilds }: Goal,
): Iterable<string> {
  const moved = renumbered(current, target);
  const highest = Math.max(...current.map(({ id }) => id));
  const late = target.filter(({ id, address }) => id < highest && idOf(current, address) === undefined);
  // A member with a higher id must call back, and has no Kerberos principal for a server that is not on its
  // list.
  if (quorumKerberos === true && late.length > 0)
    yield `with Kerberos between the servers, ${named(
      target,
      late.map(({ address }) => address),
    )} can join only with an id above ${highest}`;
  if (familyOf(zookeeper) !== '3.5.4') yield `ZooKeeper ${zookeeper} has no reconfiguration`;
  if (idPolicy === 'sorted' && !sameEnsemble(current, target))
    yield 'the ids must follow the sorted addresses';
  if (moved.length > 0) yield `${formatList(moved)} would get a new id`;
  if (Math.min(current.length, target.length) < 2)
    yield 'it needs at least two members before and after the change';
  if (rebuilds.length > 0 && current.length < 2) yield 'no other server has the data of a single server';
}

/** Stages in which the running ensemble changes its server list. Only a rebuild needs a stop and a start. */
export function reconfigureStages(request: PlanRequest, goal: Goal, setting: StageOptions): BuiltStages {
  const transitions = withAddedRestarts(request, transitionsOf(request.current, goal, setting));
  const draftRestarts = draftByRestart(transitions, setting);
  return buildStages(transitions, setting, (transition, now, index) => {
    const { kind, from, to, fresh } = transition;
    if (transition.work.kind !== 'membership') return draftRestarts(transition, now, index);
    const { leader, down, gone } = now;
    const { family, faults, replicated, acceptsSeeds } = setting;
    const rules = rulesIn(transitions, transition, setting);
    const start = stateAtStart({ from, to, fresh, gone, fullStop: false, family, leader, ...rules }, down);
    const isRebuild = kind === 'rebuild';
    return {
      fullStop: false,
      reason: isRebuild
        ? explainStage({ transitions: [transition], index: 0, fullStop: false, ...setting })
        : reasonOf(from, to, leader),
      found: provedSchedule(
        isRebuild ? { ...start, seeds: acceptsSeeds ? fresh : [] } : { ...start, configuration: from },
        faults,
        replicated,
      ),
    };
  });
}

/**
 * Rebuilds, additions, replacements (members that are down first, the leader last), removals. At most two
 * servers join or leave at once. With Kerberos, all members restart before a new host joins. Outgoing members
 * that are down can't, so they leave before that.
 */
function transitionsOf(
  current: Ensemble,
  { target, rebuilds }: Goal,
  setting: StageOptions,
): readonly Transition[] {
  const transitions: Transition[] = [];
  let now = current;
  const change = (kind: StageKind, leaving: readonly Address[], joining: readonly Address[]): void => {
    const joined = target.filter((member) => joining.includes(member.address));
    const to = ensembleOf([...now.filter((member) => !leaving.includes(member.address)), ...joined]);
    transitions.push(membershipChange({ kind, from: now, to, fresh: joining }, 'reconfigure'));
    now = to;
  };
  for (const host of rebuilds)
    transitions.push(membershipChange({ kind: 'rebuild', from: now, to: now, fresh: [host] }, 'restart'));
  const newMembers = missingFrom(current, target);
  const leaving = leaderLast(missingFrom(target, current), setting);
  const unknown = setting.quorumKerberos ? missingFrom([...current, ...setting.observers], target) : [];
  const lost = unknown.length === 0 ? [] : leaving.filter((address) => setting.down.includes(address));
  for (const group of pairs(lost)) change('shrink', group, []);
  transitions.push(...admitting(now, withUnusedIds(unknown, [...current, ...setting.observers, ...target])));
  const outgoingMembers = leaving.filter((address) => !lost.includes(address));
  // The new member that gets the id of the outgoing one.
  const successors = outgoingMembers.map((old) => addressOf(target, idOf(current, old) ?? 0));
  const spare = newMembers.filter((address) => !successors.includes(address));
  const paired = outgoingMembers.map(
    (old, index) => [old, successors[index] ?? spare.shift() ?? null] as const,
  );
  for (const group of pairs(spare)) change('grow', [], group);
  for (const [old, next] of paired) if (next !== null) change('replace', [old], [next]);
  for (const group of pairs(paired.filter(([, next]) => next === null).map(([old]) => old)))
    change('shrink', group, []);
  return transitions;
}

function leaderLast(outgoingMembers: readonly Address[], { leader, down }: StageOptions): readonly Address[] {
  const rank = (address: Address): number => (down.includes(address) ? 0 : address === leader ? 2 : 1);
  return [...outgoingMembers].sort((a, b) => rank(a) - rank(b));
}

function pairs(items: readonly Address[]): readonly (readonly Address[])[] {
  return items.flatMap((_, index) => (index % 2 === 0 ? [items.slice(index, index + 2)] : []));
}

function named(list: Ensemble, addresses: readonly Address[]): string {
  return formatList(addresses.map((address) => `${address} (id ${idOf(list, address)})`));
}

function reasonOf(from: Ensemble, to: Ensemble, leader: Address | null): string {
  const [joining, leaving] = [missingFrom(from, to), missingFrom(to, from)];
  const changes = [
    ...(joining.length === 0 ? [] : [`${named(to, joining)} ${joining.length === 1 ? 'joins' : 'join'}`]),
    ...(leaving.length === 0 ? [] : [`${named(from, leaving)} ${leaving.length === 1 ? 'leaves' : 'leave'}`]),
  ];
  const last = leader !== null && leaving.includes(leader) ? ` ${leader} leads today, so it goes last.` : '';
  return `${changes.join(', ')}: the running ensemble changes its own list, and no member that stays restarts.${last}`;
}
