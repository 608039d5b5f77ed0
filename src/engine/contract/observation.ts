// What a platform reports about the hosts of an ensemble.

import type { Address, Ensemble } from '../../model/ensemble.js';
import type { QuorumGroups } from '../../model/quorum-groups.js';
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
  /** The seed beside a member, or its copy of the data (the action `seed-beside`); absent: none. */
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
