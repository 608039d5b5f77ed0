// The actions as the platforms take them until each has a function for each variant of `Action`.

import type { VersionStep } from '../../model/change/upgrade.js';
import type { Address, Ensemble } from '../../model/ensemble.js';
import type { Action } from './action.js';
import type { ListedObserver } from './observer.js';

/** One change of one host. Every action can be repeated. */
export type FormerAction =
  /** `isLeaving`: it must stay down, whatever starts it again. */
  | ({
      readonly kind: 'stop';
      readonly address: Address;
      readonly isLeaving?: true;
    } & InUse)
  /**
   * Disables the server across reboots, and checks that its ports refuse connections. `isSeed`: first stops it and removes the
   * data that it copied as an observer. It never voted.
   */
  | { readonly kind: 'fence'; readonly address: Address; readonly isSeed?: true }
  | FormerSeed
  /**
   * Starts the server with this list on an empty disk, and leaves `stamp` there. A disk with this stamp is kept: the install
   * is a repetition. `leftovers`: what to do with other data. `keep`: the server was an observer of this ensemble.
   */
  | ({
      readonly kind: 'install';
      readonly address: Address;
      readonly ensemble: Ensemble;
      readonly stamp: string;
      readonly leftovers: 'refuse' | 'wipe' | 'keep';
    } & Observers)
  /** Writes the list, enables the server across reboots, and restarts or starts it. */
  | ({
      readonly kind: 'update';
      readonly address: Address;
      readonly ensemble: Ensemble;
      /** Only writes the list. A running process keeps its own until it restarts, so both must have the same voters. */
      readonly noRestart?: true;
      /** Left on the disk while the server is stopped, after `whileStopped` has succeeded. */
      readonly stamp?: string;
      /** A shell command for the host. If it fails, the server stays stopped. */
      readonly whileStopped?: string | undefined;
      /** Lines that `zoo.cfg` gets. The former file is kept, under the name of `stamp`. */
      readonly settings?: Readonly<Record<string, string>> | undefined;
      /** The stamp of an action with `settings`: `zoo.cfg` becomes what it was before. */
      readonly restores?: string | undefined;
      /** `whileStopped` installs `to`. `zoo.cfg` also gets the lines that keep the former defaults. */
      readonly upgrade?: VersionStep | undefined;
      /** Whether `stamp` on the disk does not end the action: the server came back with another version. */
      readonly isRepeated?: boolean | undefined;
    } & InUse &
      Returning &
      Observers)
  /** Starts the server with its present list. */
  | ({ readonly kind: 'start'; readonly address: Address } & Returning)
  | FormerJoin
  | FormerList;

/** `isInUse`: the server ran at the last observation. Its clients and followers wait until they notice its stop. */
export interface InUse {
  readonly isInUse?: true;
}

/**
 * `emptyReplicas`: this member returns after others have changed data without it. ZooKeeper syncs its data. Other replicas of
 * the platform must start empty: an old replica of a Mesos log could vote for old data.
 */
interface Returning {
  readonly emptyReplicas?: true;
}

/**
 * Starts the server as an observer with the id `id`, which no other server knows. `ensemble`: the members that it copies the data
 * from. The disk is treated as by `install`, which later keeps the data because of the same stamp.
 */
export interface FormerSeed {
  readonly kind: 'seed';
  readonly address: Address;
  readonly id: number;
  readonly ensemble: Ensemble;
  /** The ensemble with the new member: a prepared configuration must have exactly this list. */
  readonly target: Ensemble;
  readonly stamp: string;
  readonly leftovers: 'refuse' | 'wipe';
  /**
   * The member on this host runs until it is rebuilt. The seed is a second server, with other ports and folders, and changes nothing of
   * the member. `install` takes its data over. Without that, it removes itself after an hour.
   */
  readonly isBeside?: true;
}

/** `observers`: those in the new list, and `address` can be one of them. Absent: the observers in the present files. */
interface Observers {
  readonly observers?: readonly ListedObserver[];
}

/** Starts a stopped server with the list of the ensemble and itself. `keep`: with its present data; otherwise like `install`. */
export interface FormerJoin extends Observers {
  readonly kind: 'join';
  readonly address: Address;
  readonly ensemble: Ensemble;
  readonly stamp: string;
  readonly leftovers: 'refuse' | 'wipe' | 'keep';
}

/** Changes the list of the running ensemble from `from` to `ensemble`: `address` joins or leaves. Refused unless `from` or `ensemble` is the committed list. */
export interface FormerList {
  readonly kind: 'add' | 'remove';
  /** `observer`: `from` and `ensemble` are the observers of the list. */
  readonly role?: 'observer';
  /** `address` leads, and hands over to a follower. */
  readonly handsOver?: true;
  readonly address: Address;
  readonly from: Ensemble;
  readonly ensemble: Ensemble;
  /** Serving members, to try one after the other. */
  readonly through: readonly Address[];
}

function isFormer(action: Action | FormerAction): action is FormerAction {
  if (action.kind === 'stop') return !('isInUse' in action) || action.isInUse === true;
  if (action.kind === 'start') return !('replicas' in action);
  if (action.kind === 'install' || action.kind === 'join') return action.observers !== 'unchanged';
  return ['update', 'add', 'remove'].includes(action.kind);
}

export function formerAction(action: Action | FormerAction): FormerAction {
  return isFormer(action) ? action : converted(action);
}

function converted(action: Action): FormerAction {
  const { address } = action;
  const inUse = 'isInUse' in action && action.isInUse ? ({ isInUse: true } as const) : {};
  const returning =
    'replicas' in action && action.replicas === 'empty' ? ({ emptyReplicas: true } as const) : {};
  const observers =
    'observers' in action && action.observers !== 'unchanged' ? { observers: action.observers } : {};
  switch (action.kind) {
    case 'stop':
      return { kind: 'stop', address, ...inUse };
    case 'retire':
      return { kind: 'stop', address, ...inUse, isLeaving: true };
    case 'fence':
    case 'seed':
      return action;
    case 'discard-seed':
      return { kind: 'fence', address, isSeed: true };
    case 'seed-beside':
      return { ...action, kind: 'seed', isBeside: true };
    case 'start':
      return { kind: 'start', address, ...returning };
    case 'install':
    case 'join': {
      const { kind, ensemble, stamp, leftovers } = action;
      return { kind, address, ensemble, stamp, leftovers, ...observers };
    }
    case 'write-list':
      return { kind: 'update', address, ensemble: action.ensemble, noRestart: true, ...observers };
    case 'switch-list':
      return { kind: 'update', address, ensemble: action.ensemble, ...inUse, ...returning, ...observers };
    case 'restart':
    case 'upgrade': {
      const { ensemble, stamp, change } = action;
      return {
        kind: 'update',
        address,
        ensemble,
        stamp,
        ...inUse,
        whileStopped: action.whileStopped ?? undefined,
        settings: change.kind === 'set' ? change.settings : undefined,
        restores: change.kind === 'restore' ? change.savedBy : undefined,
        ...(action.kind === 'upgrade' ? { upgrade: action.versions, isRepeated: action.isRepeated } : {}),
      };
    }
    case 'add-voter':
      return { ...action, kind: 'add' };
    case 'remove-voter': {
      const { handsOver, ...change } = action;
      return { ...change, kind: 'remove', ...(handsOver ? { handsOver } : {}) };
    }
    case 'change-observers': {
      const isAdded = action.ensemble.some((observer) => observer.address === address);
      return { ...action, kind: isAdded ? 'add' : 'remove', role: 'observer' };
    }
  }
}
