// A requested change, and the resulting ensemble.

import {
  duplicateAddresses,
  emptyList,
  itemPlace,
  memberFaults,
  type Replacement,
} from './address-sets/address-list.js';
import { editFaults, moveFaults, unknownMember } from './change/edit-faults.js';
import type { Edits } from './change/edits.js';
import { type ReplicasRequest, withReplicas } from './change/replicas.js';
import { unusedIds } from './change/unused-ids.js';
import {
  byCodeUnit,
  ensembleOf,
  idOf,
  sameEnsemble,
  sortedEnsemble,
  type Address,
  type Ensemble,
  type IdPolicy,
  type Member,
} from './ensemble.js';
import type { Checked, Fault } from './fault.js';

/**
 * A complete list of the voting members, with or without ids, a combination of single changes, or restarts.
 */
export type Change =
  | { readonly kind: 'target'; readonly addresses: readonly Address[] }
  | { readonly kind: 'target-with-ids'; readonly members: readonly Member[] }
  | RestartRequest
  | RebootRequest
  | MoveRequest
  | ReplicasRequest
  | Edits;

/** Restarts that change no server list. */
export interface RestartRequest {
  readonly kind: 'restart';
  /** Members and observers. Empty: all of them. */
  readonly members: readonly Address[];
  /**
   * Versions of ZooKeeper that `whileStopped` installs, the target last. The plan adds those that must come
   * between.
   */
  readonly upgradeTo?: readonly string[];
  /** Only the containers restart. Without this and `newPods`, a pod is new only if a new container would not be enough. */
  readonly keepsPods?: true;
  /** Each pod is new. */
  readonly newPods?: true;
  readonly work: {
    /** A shell command for the host of each member, while its server is stopped. */
    readonly whileStopped?: string;
    /** Lines that each `zoo.cfg` gets. */
    readonly settings?: Readonly<Record<string, string>>;
  };
}

/** Reboots of the hosts, one after the other. */
export interface RebootRequest {
  readonly kind: 'reboot';
  /** Members and observers. Empty: all of them. */
  readonly members: readonly Address[];
  /** A shell command for each host, if any. It runs after the stop of the server, and before the reboot. */
  readonly whileStopped: string | null;
  /** How long a host may take to return. */
  readonly limitMs: number;
}

/** Members that go to new machines, and keep their names or addresses. */
export interface MoveRequest {
  readonly kind: 'move';
  /** `old` is the member, and `new` the host of its new machine. */
  readonly moves: readonly Replacement[];
}

/** Target of a change. */
export interface Goal {
  /** The voting members. */
  readonly target: Ensemble;
  /** Members that keep their id but start with an empty disk. */
  readonly rebuilds: readonly Address[];
  /** Members and observers that restart; the others stay as they are. */
  readonly restarts: readonly Address[];
  /** The observers, in the order of their ids. */
  readonly observers: readonly Member[];
  /** Observers that stay, and start again with an empty disk. */
  readonly rebuiltObservers: readonly Address[];
}

/**
 * The target of a change, or all its faults. With `explicit` ids, members that stay keep their ids. A
 * replacement takes the id of the old member. Added members get the next ids above all others, in the given
 * order. In a complete list without ids, new members get the free ids in ascending order, then the next ones.
 * No new member gets the id of an observer. `observers`: the present ones. Those that the target contains
 * become voting members.
 */
export function resolveChange(
  current: Ensemble,
  policy: IdPolicy,
  change: Change,
  observers: readonly Member[] = [],
): Checked<Goal> {
  const voters = resolveVoters(current, policy, change, observers);
  if (!voters.ok) return voters;
  const { target } = voters.value;
  const edits = change.kind === 'edits' ? change : null;
  const after = observersAfter({ current, target, policy }, edits, observers);
  const rebuiltObservers = (edits?.rebuild ?? []).filter((address) => idOf(after, address) !== undefined);
  return { ok: true, value: { ...voters.value, observers: after, rebuiltObservers } };
}

type VoterGoal = Pick<Goal, 'target' | 'rebuilds' | 'restarts'>;

function resolveVoters(
  current: Ensemble,
  policy: IdPolicy,
  change: Change,
  observers: readonly Member[],
): Checked<VoterGoal> {
  const observerIds = observers.map((observer) => observer.id);
  if (change.kind === 'target') return resolveTarget(current, policy, change.addresses, observerIds);
  if (change.kind === 'target-with-ids') return resolveMembers(policy, change.members);
  if (change.kind === 'restart' || change.kind === 'reboot')
    return resolveRestarts(current, change, observers);
  if (change.kind === 'move') return resolveMoves(current, change, observers);
  if (change.kind === 'edits') return resolveEdits(current, policy, change, observers);
  const target = withReplicas(current, change);
  return target.ok ? resolveMembers(policy, target.value) : target;
}

function resolveMoves(
  current: Ensemble,
  { moves }: MoveRequest,
  observers: readonly Member[],
): Checked<VoterGoal> {
  const faults = moveFaults(current, observers, moves);
  if (faults.length > 0) return { ok: false, faults };
  return { ok: true, value: { target: current, rebuilds: moves.map(({ old }) => old), restarts: [] } };
}

function resolveRestarts(
  current: Ensemble,
  { kind, members: named }: RestartRequest | RebootRequest,
  observers: readonly Member[],
): Checked<VoterGoal> {
  const servers = [...current, ...observers];
  const unknown = named.flatMap((address, index) =>
    idOf(servers, address) === undefined ? [unknownMember(servers, address, itemPlace(kind, index))] : [],
  );
  const faults = [...unknown, ...duplicateAddresses(named, kind)];
  if (faults.length > 0) return { ok: false, faults };
  const restarts = named.length > 0 ? named : servers.map(({ address }) => address);
  return { ok: true, value: { target: current, rebuilds: [], restarts } };
}

function resolveTarget(
  current: Ensemble,
  policy: IdPolicy,
  addresses: readonly Address[],
  observerIds: readonly number[],
): Checked<VoterGoal> {
  const faults = addresses.length === 0 ? [emptyList('target')] : duplicateAddresses(addresses, 'target');
  if (faults.length > 0) return { ok: false, faults };
  if (policy === 'sorted')
    return { ok: true, value: { target: sortedEnsemble(addresses), rebuilds: [], restarts: [] } };
  const survivors = current.filter((member) => addresses.includes(member.address));
  const freed = current.filter((member) => !addresses.includes(member.address)).map((member) => member.id);
  const newMembers = addresses.filter((address) => idOf(current, address) === undefined);
  const ids = [...freed, ...unusedIds(current, newMembers.length, observerIds)];
  return numbered(survivors, newMembers, ids, []);
}

function resolveMembers(policy: IdPolicy, members: readonly Member[]): Checked<VoterGoal> {
  const faults = members.length === 0 ? [emptyList('target')] : memberFaults(members, 'target');
  if (faults.length > 0) return { ok: false, faults };
  const target = ensembleOf(members);
  const sorted = sortedEnsemble(members.map((member) => member.address));
  if (policy === 'sorted' && !sameEnsemble(target, sorted)) {
    return { ok: false, faults: [unsortedIds(target, 'target')] };
  }
  return { ok: true, value: { target, rebuilds: [], restarts: [] } };
}

/** The fault of an ensemble whose ids must follow the sorted addresses, but do not. */
export function unsortedIds(ensemble: Ensemble, place: string): Fault {
  const sorted = sortedEnsemble(ensemble.map((member) => member.address));
  const wrong = ensemble.find((member) => idOf(sorted, member.address) !== member.id);
  const due = wrong === undefined ? undefined : idOf(sorted, wrong.address);
  return {
    rule: 'ids-not-sorted',
    place,
    message: `${wrong?.address} has id ${wrong?.id}, but is number ${due} of the sorted addresses. On this platform both must be equal.`,
    remedy: `Omit the ids, or use id ${due} for ${wrong?.address}.`,
  };
}

function resolveEdits(
  current: Ensemble,
  policy: IdPolicy,
  edits: Edits,
  observers: readonly Member[],
): Checked<VoterGoal> {
  const { promote = [], demote = [] } = edits.observers ?? {};
  const replace = edits.replace.filter((item) => idOf(observers, item.old) === undefined);
  const leaving = [...replace.map((item) => item.old), ...edits.remove, ...demote];
  const remaining = current.filter((member) => !leaving.includes(member.address));
  const left = remaining.length + replace.length + edits.add.length + promote.length;
  const faults = [...editFaults(current, observers, edits), ...(left === 0 ? [emptyList('remove')] : [])];
  if (faults.length > 0) return { ok: false, faults };
  const kept = [
    ...remaining,
    ...replace.map((item): Member => ({ id: idOf(current, item.old) ?? 0, address: item.new })),
    ...observers.filter((observer) => promote.includes(observer.address)),
  ];
  const rebuilds = edits.rebuild.filter((address) => idOf(observers, address) === undefined);
  if (policy === 'sorted') {
    const target = sortedEnsemble([...kept.map((member) => member.address), ...edits.add]);
    return { ok: true, value: { target, rebuilds, restarts: [] } };
  }
  const taken = observers.map((observer) => observer.id);
  return numbered(kept, edits.add, unusedIds(current, edits.add.length, taken), rebuilds);
}

function numbered(
  kept: readonly Member[],
  newMembers: readonly Address[],
  ids: readonly number[],
  rebuilds: readonly Address[],
): Checked<VoterGoal> {
  const members = [
    ...kept,
    ...newMembers.map((address, index): Member => ({ id: ids[index] ?? 256, address })),
  ];
  const faults = memberFaults(members, 'target');
  return faults.length > 0
    ? { ok: false, faults }
    : { ok: true, value: { target: ensembleOf(members), rebuilds, restarts: [] } };
}

/** With `sorted` ids, the voting members use the ids below. */
const firstIdBesideSorted = 101;

/**
 * The observers after a change, in the order of their ids. A new observer gets an id above those of all
 * voting members. Then it can open the connections for elections itself, and members that do not list it yet
 * need no restart (measured on 3.4.8 and 3.8.0).
 */
function observersAfter(
  {
    current,
    target,
    policy,
  }: Readonly<Record<'current' | 'target', Ensemble>> & { readonly policy: IdPolicy },
  edits: Edits | null,
  observers: readonly Member[],
): readonly Member[] {
  const stay = observers.filter(({ address }) => idOf(target, address) === undefined);
  if (edits === null) return stay;
  const { replace, remove } = edits;
  const leaving = [...remove, ...replace.map((item) => item.old)];
  const added: readonly Address[] = [
    ...replace.filter((item) => idOf(observers, item.old) !== undefined).map((item) => item.new),
    ...(edits.observers?.add ?? []),
    ...(edits.observers?.demote ?? []),
  ];
  const ids = unusedIds(
    [...current, ...target],
    added.length,
    observers.map((observer) => observer.id),
    policy === 'sorted' ? firstIdBesideSorted : 1,
  );
  const joining = added.map((address, index): Member => ({ id: ids[index] ?? 0, address }));
  return [...stay.filter(({ address }) => !leaving.includes(address)), ...joining].sort(
    (a, b) => a.id - b.id,
  );
}

/** The addresses of one ensemble that the other does not contain, in code unit order. */
export function missingFrom(other: Ensemble, ensemble: Ensemble): readonly Address[] {
  return ensemble
    .map((member) => member.address)
    .filter((address) => idOf(other, address) === undefined)
    .sort(byCodeUnit);
}

/** The option by which a restart on Kubernetes chooses for all its pods. Null: it has none. */
export function podsOptionOf({
  keepsPods,
  newPods,
}: Pick<RestartRequest, 'keepsPods' | 'newPods'>): string | null {
  if (keepsPods === true) return '--keep-pods';
  return newPods === true ? '--new-pods' : null;
}
