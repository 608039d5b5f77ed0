import type { ReachabilityMonitor } from '../../clients/reachability-monitor.js';
import type { ClientReach } from '../../clients/zookeeper/access.js';
import type { Address, Ensemble, IdPolicy } from '../../model/ensemble.js';
import type { Checked } from '../../model/fault.js';
import type { HostProblem, OrProblem } from '../../engine/contract/host-problem.js';
import type { ShortSessions } from '../../engine/contract/client-sessions.js';
import type { ClientsReading } from '../../engine/contract/connected-clients.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { ServiceStatus } from '../../engine/contract/service-status.js';
import type { Platform } from '../../engine/contract/platform.js';
import type { RunTasks } from '../../engine/contract/task.js';
import type { RunSettings } from '../../engine/contract/settings.js';
import type { Plan, Shortcut } from '../../planner/plan.js';
import type { StageFindings } from '../../planner/request.js';
import type { Replacement } from '../../model/address-sets/address-list.js';
import type { MoveMachine, Move } from '../../planner/work/move.js';
import type { Checklist } from './checklist.js';
import type { Transport } from '../../remote/transport.js';
import type { ServerPlace } from '../../cluster-file/cluster-identity.js';
import type { NotifySettings } from '../../cluster-file/cluster-keys.js';
import type { DiskAccess } from '../../servers/storage/disk-access.js';
import type { ClusterAgents, EarlierRuns } from './cluster-agents.js';
import type { AddressAudit } from './address-audit.js';
import type {
  LocalHistory,
  RecoveryRequest,
  RecoverySurvey,
  WantedSource,
} from '../../servers/recovery/recovery-request.js';
import type { ClusterClient } from '../../servers/host/cluster-spec.js';

/** A host that a plan names. */
export interface PlannedHost {
  readonly address: Address;
  /** The member that it replaces. Null: it is a member itself, or is added. */
  readonly replaces: Address | null;
  /** Set if it is the new machine of that member, which keeps its name or address. */
  readonly isMove?: true;
}

export interface WantedDisks {
  readonly hosts: readonly Address[];
  /** `delete`: a copy on them is deleted. */
  readonly use: 'read' | 'delete';
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
}

export interface OpenDisks {
  readonly access: DiskAccess;
  /** Why no command reaches the disk of a host. */
  readonly closed: ReadonlyMap<Address, string>;
}

/** A cluster that can be observed and changed. A part that is null is one that its platform does not have. */
export interface LiveCluster {
  readonly name: string;
  /** The name of a registered platform. */
  readonly platform: string;
  /** The version of the platform itself; null for a plain ensemble. */
  readonly platformVersion: string | null;
  readonly idPolicy: IdPolicy;
  /** The members expected now. */
  readonly ensemble: Ensemble;
  /** Where the server with this address is, or would be as a new member. */
  readonly placeOf: (address: Address) => ServerPlace;
  /** The ZooKeeper that is expected to run. */
  readonly zookeeperVersion: string;
  /** The hosts that the file names; `others`: whether a plan can name more. */
  readonly hosts: { readonly listed: readonly Address[]; readonly others: 'allowed' | 'unknown' };
  /**
   * The same cluster, able to reach these hosts. A plan can name a new member that the cluster file does not
   * list. The platform then reads from that host what differs there, such as the paths of its files.
   */
  withHosts(hosts: readonly PlannedHost[]): Promise<LiveCluster>;
  /**
   * The same cluster, whose commands for hosts go through `wrap`. Null: the address of a member has a meaning only inside
   * the cluster, so this machine must never connect to it.
   */
  readonly through: ((wrap: (transport: Transport) => Transport) => LiveCluster) | null;
  /**
   * The text of a complete cluster file. A run keeps it: later, members that tell something now can be down.
   */
  readonly completeFile: string;
  /** The key of the file that names the members. */
  readonly membersKey: string;
  /** Who is notified of runs; null when the file says nothing. */
  readonly notify: NotifySettings | null;
  /** For the lock and the write probe. */
  readonly reach: ClientReach;
  /** Reaches the running members and their disks, for a backup. */
  readonly disks: (signal: AbortSignal) => DiskAccess;
  /** Reaches the disks of stopped servers too, during `work`. Absent: `disks` does that. */
  readonly withOpenDisks?: <Result>(
    wanted: WantedDisks,
    work: (disks: OpenDisks) => Promise<Result>,
  ) => Promise<Result>;
  /** Reaches the running members and their files, for a restore from this source. */
  readonly serversFor: (source: WantedSource) => Omit<ClusterClient, 'signal'>;
  /** The end of what a server has printed. Null: it can't be read. Absent: a script on its host reads that. */
  readonly serverOutput?: ((member: Address, signal: AbortSignal) => Promise<string | null>) | undefined;
  /** `plan`: the one whose steps the platform checks or takes. */
  platformFor(observers: readonly KnownObserver[], plan?: Plan): Platform;
  /** The tasks around the stages of a plan. */
  runTasks(plan: Plan, observers: readonly KnownObserver[]): RunTasks;
  settingsFor(plan: Plan): RunSettings;
  /** A plan of restarts, which now keeps each pod whose successor would be the same. Read-only. Absent: there are no pods. */
  readonly withNeededPods?: (plan: Plan, signal: AbortSignal) => Promise<Plan>;
  readonly services: ClusterServices | null;
  readonly clients: ClusterClients | null;
  /** Reads the agents. Read-only. */
  readonly agents: ((earlier: EarlierRuns, signal: AbortSignal) => Promise<OrProblem<ClusterAgents>>) | null;
  readonly recovery: SurveyRecovery | null;
  readonly moves: ClusterMoves | null;
  /** The line with which the operator starts the service of this member. Null: not known. Absent: the platform starts it. */
  readonly startLine?: ((address: Address) => string | null) | undefined;
  /** A plan as instructions for a person. */
  readonly checklist: ((plan: Plan) => Checklist) | null;
}

/** The services beside ZooKeeper that depend on it, and their configuration. All functions only read. */
export interface ClusterServices {
  /** What the steps of a plan mean for them, and the shortcuts that this cluster allows. */
  readonly planning: { readonly stageFindings: StageFindings; readonly shortcuts: readonly Shortcut[] };
  /** `members` can differ from those of the cluster file during a run. `signalFor` ends the questions to one member. */
  status(
    members: readonly Address[],
    signal: AbortSignal,
    signalFor?: (member: Address) => AbortSignal,
  ): Promise<ServiceStatus>;
  /** Searches for hard-coded addresses of these members, or of all when empty. */
  audit(members: readonly Address[], signal: AbortSignal): Promise<AddressAudit>;
  /** Adds the changed configuration that the restarts of a plan roll out. */
  withNewConfiguration(plan: Plan, signal: AbortSignal): Promise<OrFaults<Plan>>;
}

/** A value that was read from the hosts, or all faults that prevented it. */
export type OrFaults<Value> =
  | { readonly kind: 'ok'; readonly value: Value }
  | { readonly kind: 'faults'; readonly faults: readonly HostProblem[] };

/** Members that go to new machines under their names or addresses. */
export interface ClusterMoves {
  /** Reads both machines of each member, and what the other servers know of its name. Read-only. */
  survey(
    moves: readonly Replacement[],
    servers: readonly Address[],
    signal: AbortSignal,
  ): Promise<OrFaults<readonly Move[]>>;
  /** From now on, this operation reaches each of these names at its machine, and at no other one. */
  follow(machines: ReadonlyMap<Address, MoveMachine>): void;
}

export interface ClusterClients {
  connected(members: readonly Address[], signal: AbortSignal): Promise<readonly ClientsReading[]>;
  /** The sessions whose timeout is shorter than `gapMs`, or null if the members do not tell. */
  shortSessions(
    members: readonly Address[],
    gapMs: number,
    signal: AbortSignal,
  ): Promise<ShortSessions | null>;
}

/** Reads the hosts for `recover`. It stops no server, and changes no disk. */
export type SurveyRecovery = (
  request: RecoveryRequest,
  history: LocalHistory,
  signal: AbortSignal,
  say: (progress: string) => void,
) => Promise<RecoverySurvey<LiveCluster>>;

/** A complete cluster file that `init` or a run has kept. */
export interface EarlierFile {
  readonly text: string;
  /** The version to which that run has upgraded the servers; null: the file has their version. */
  readonly zookeeperVersion: string | null;
  /** The voters with which that run has finished. The file has those with which it began. */
  readonly finalVoters?: Ensemble | undefined;
}

/** Finds the earlier files of the cluster with these members, newest first. */
export type FindEarlierFiles = (members: readonly Address[]) => Promise<readonly EarlierFile[]>;

/** A cluster file that was read. */
export interface ClusterFile {
  /** The members that the file names, which need not be all. */
  readonly members: readonly Address[];
  /** Where the server with this address is, as far as the file tells it. Asks no host. */
  readonly placeOf: (address: Address) => ServerPlace;
  /** The least time limit of a command; 0 if the file names none. */
  readonly commandTimeoutMs: number;
  /** Whether the file names exactly these members. */
  hasMembers(ensemble: Ensemble): boolean;
  /** Writes these members into the file at `path`; every other byte stays. */
  updateMembers(path: string, ensemble: Ensemble): Promise<Checked<string>>;
  /** Writes the version of ZooKeeper in the same way. Null: the file names none. */
  readonly updateVersion: ((path: string, version: string) => Promise<Checked<string>>) | null;
  /**
   * The cluster. Asks live members for what the file does not say. With `monitor`, it does not wait for
   * unreachable ones. With `earlier`, it uses those files if no member runs.
   */
  open(
    signal: AbortSignal,
    monitor?: ReachabilityMonitor,
    earlier?: FindEarlierFiles,
  ): Promise<Checked<LiveCluster>>;
}

/** Parses the text of a cluster file. Reports everything that is wrong with it, with `fileName:line`. */
export type ParseFile = (text: string, fileName: string) => Checked<ClusterFile>;
