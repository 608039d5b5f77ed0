// The port between the engine and a kind of cluster: observations of hosts, and actions on them.

import type { VersionStep } from '../../model/change/upgrade.js';
import type { Address, Ensemble } from '../../model/ensemble.js';
import type { QuorumGroups } from '../../model/quorum-groups.js';
import type { Plan } from '../../planner/plan.js';
import type { Condition, Expectation } from './expectation.js';
import type { RoundTrip, ServiceObservation } from '../../model/server-report.js';
import type { TaskOutputs } from './task-data.js';
import type { TaskKind } from './task-kinds.js';
import type { HostFault } from './host-fault.js';
import type { ListedObserver } from './observer.js';

/** What a host reports about the process and the files of its server. */
export interface HostObservation {
  readonly kind: 'observed';
  readonly address: Address;
  readonly running: boolean;
  /** Identifies the process: boot, process id, and start in ticks since the boot (clocks are set back). Null: none runs. */
  readonly process: string | null;
  /** Set if the platform knows that the process runs with an older configuration than the one on disk. */
  readonly isBehind?: true;
  /** How long the process runs, and the age of the file with the server list, in s. Absent: no process, or unknown. */
  readonly ages?: { readonly processSeconds: number; readonly listSeconds: number };
  /** Whether the server starts after a reboot. Null: it runs, and only {@link HostQuestions} ask that. */
  readonly enabled: boolean | null;
  /**
   * True: it is stopped, and a command would start it as a member, although it is not enabled. False: it runs, but could not start again,
   * because a stop for good is incomplete. Absent: neither, or the platform can't prevent a start.
   */
  readonly isStartable?: boolean;
  /** `myid` on disk. */
  readonly serverId: number | null;
  /** The server lines of `zoo.cfg`, or of the dynamic file that it names. */
  readonly ensemble: Ensemble | null;
  /** Observers in the same lines; absent: none. */
  readonly observers?: readonly ListedObserver[];
  /** Absent: every majority of the voters is a quorum. */
  readonly groups?: QuorumGroups;
  /** `PATH:LINE` for each server id in the same lines, if the platform knows it. */
  readonly listPlaces?: ReadonlyMap<number, string>;
  /** The version of the list in a dynamic file, a zxid `0x…`; null: the list is in `zoo.cfg`. */
  readonly listVersion?: string | null;
  /** How long the server lets a follower copy the data, in ms (`initLimit` × `tickTime`); null: unknown. */
  readonly syncTimeMs?: number | null;
  /** Whether it requires Kerberos from other servers; absent: no. */
  readonly quorumKerberos?: true;
  /** The stamp that an install of a run left on the disk: `<run>/<stage>`. */
  readonly stamp: string | null;
  /** Whether the data directory has data of ZooKeeper. */
  readonly hasData: boolean;
  /** The seed beside a member, or its copy of the data ({@link SeedAction.isBeside}); absent: none. */
  readonly secondServer?: { readonly stamp: string; readonly running: boolean; readonly isComplete: boolean };
  /** Further facts for people, one line each. */
  readonly remarks?: readonly string[];
}

/** What `observeHost` reads only on request, because it takes long. */
export interface HostQuestions {
  /** Whether a running server starts after a reboot. */
  readonly boot: boolean;
}

export interface HostUnknown {
  readonly kind: 'unknown';
  readonly address: Address;
  readonly reason: string;
  /** A code that is equal for all hosts that fail in the same way, such as `unreachable`. */
  readonly cause?: string;
  /** Set if commands reach the host, but can't read what they need. */
  readonly isReached?: true;
  /** Set if an action of the run still works on the host: its state will change by itself. */
  readonly busy?: true;
}

/** One change of one host. Every action can be repeated. */
export type Action =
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
  | SeedAction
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
  | JoinAction
  | ListAction;

/** `isInUse`: the server ran at the last observation. Its clients and followers wait until they notice its stop. */
export interface InUse {
  readonly isInUse?: true;
}

/**
 * `emptyReplicas`: this member returns after others have changed data without it. ZooKeeper syncs its data. Other replicas of
 * the platform must start empty: an old replica of a Mesos log could vote for old data.
 */
export interface Returning {
  readonly emptyReplicas?: true;
}

/**
 * Starts the server as an observer with the id `id`, which no other server knows. `ensemble`: the members that it copies the data
 * from. The disk is treated as by `install`, which later keeps the data because of the same stamp.
 */
export interface SeedAction {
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
export interface Observers {
  readonly observers?: readonly ListedObserver[];
}

/** Starts a stopped server with the list of the ensemble and itself. `keep`: with its present data; otherwise like `install`. */
export interface JoinAction extends Observers {
  readonly kind: 'join';
  readonly address: Address;
  readonly ensemble: Ensemble;
  readonly stamp: string;
  readonly leftovers: 'refuse' | 'wipe' | 'keep';
}

/** Changes the list of the running ensemble from `from` to `ensemble`: `address` joins or leaves. Refused unless `from` or `ensemble` is the committed list. */
export interface ListAction {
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

/** `unknown`, for example after a broken connection, is neither success nor failure: observe before you repeat. */
export type Outcome =
  | { readonly kind: 'done'; readonly evidence: readonly string[] }
  | {
      readonly kind: 'failed' | 'unknown';
      readonly reason: string;
      readonly evidence: readonly string[];
      /** What to correct, as an instruction. */
      readonly remedy: string;
    };

export interface ActionContext {
  /** `<run>-<step>`: the name of what the action starts on hosts, so that it is found again and never started twice. */
  readonly id: string;
  /** Outputs of the run's tasks that are done. */
  readonly outputs: TaskOutputs;
  /** The checks that the operator ignores; absent: none. */
  readonly ignored?: readonly TaskKind[] | undefined;
  readonly signal: AbortSignal;
  /** Shows how far the action is, as one line. */
  readonly say?: (text: string) => void;
}

/** How far an unlisted observer has copied the data. Null: not known. */
export interface SeedObservation {
  readonly running: boolean;
  /** Names its connection to the quorum port of a leader. Empty: it searches for one; null: not known, or it does not search yet. */
  readonly connection: string | null;
  readonly receivedBytes: number | null;
  /** The size of the newest snapshot of a member. The transfer has about this size. */
  readonly totalBytes: number | null;
  /** Of the data on the disk of a second server, which has no client port to report it. Absent: it is no second server. */
  readonly epoch?: number;
  /** The last errors that the server logged, and what a member logged about it. Each text begins with its host. */
  readonly logs: readonly string[];
  /** Why the members do not accept it, and what to do; null: not known. */
  readonly refusal: { readonly cause: string; readonly remedy: string } | null;
}

/** What a gate expects and observes at one moment. */
export interface GateMoment {
  readonly expectation: Expectation;
  readonly services: ReadonlyMap<Address, ServiceObservation>;
}

export type PlannedSteps = Pick<Plan, 'from' | 'gone' | 'quorumKerberos' | 'stages'>;

/** A kind of cluster. It knows nothing of order or safety. No method throws because of the cluster. */
export interface Platform {
  /** Read-only, at most 2 s. */
  observeService(address: Address, signal: AbortSignal): Promise<ServiceObservation>;
  /** Read-only, at most 10 s. */
  observeHost(
    address: Address,
    signal: AbortSignal,
    questions?: HostQuestions,
  ): Promise<HostObservation | HostUnknown>;
  perform(action: Action, context: ActionContext): Promise<Outcome>;
  /**
   * What the steps of `plan` need and the hosts lack. Read-only, at most 30 s. `observeHost` reports unreachable hosts.
   * Absent: a preflight task checks the hosts.
   */
  checkHosts?(plan: PlannedSteps, signal: AbortSignal): Promise<readonly HostFault[]>;
  /** Further conditions before the next step. Changes no file and no server, and takes at most 30 s. */
  furtherConditions?(moment: GateMoment, signal: AbortSignal): Promise<readonly Condition[]>;
  /** What `address` has copied from the member `source`; null: not known. Read-only, at most 10 s. Absent: never known. */
  observeSeed?(address: Address, source: Address, signal: AbortSignal): Promise<SeedObservation | null>;
  /** Ends the seed beside a member and deletes its files, if there is one. Changes no member. Absent: no member has such a seed. */
  removeSecondServer?(address: Address, signal: AbortSignal): Promise<void>;
  /** Whether all services of every member can run now; absent: always. Pure. */
  isComplete?(moment: GateMoment): boolean;
  /** Writes a node through each address, reads it through the next one after a sync, and deletes it. */
  roundTrip(addresses: readonly Address[], signal: AbortSignal): Promise<RoundTrip>;
}

/** The stamp that an install or a restart in this stage of the run leaves on a disk. */
export function stampOf(run: string, stage: number): string {
  return `${run}/${stage}`;
}
