// What differs between a recovery on hosts, on pods and on DC/OS. recovery-tasks.ts has the order of the work, and all that they share.

import type { Outcome, Platform } from '../../engine/contract/platform.js';
import type { RunTasks, TaskContext, Task } from '../../engine/contract/task.js';
import type { Address } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import type { Recovery } from '../../planner/recovery/recovery.js';
import type { ShellPart } from '../../remote/shell-file.js';
import type { Transport } from '../../remote/transport.js';
import type { ClusterSpec } from '../host/cluster-spec.js';
import type { RecoveryHosts } from './run-on-hosts.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';

/** What the work of a task gets. `hosts` reaches the disks of stopped servers. `targets`: the new server list. */
export interface RecoveryContext {
  readonly hosts: RecoveryHosts;
  readonly plan: Plan;
  readonly recovery: Recovery;
  readonly targets: readonly Address[];
  readonly context: TaskContext;
}

/** `library`: new-data.sh with the epoch. `stamp` marks a disk that has all new files. `limitMs`: for one disk. */
export interface NewData {
  readonly library: ShellPart;
  readonly stamp: string;
  readonly limitMs: number;
}

/** Work that only one platform has. */
export interface DriverTask extends Pick<Task, 'id' | 'kind' | 'sentence'> {
  readonly perform: (work: RecoveryContext) => Promise<Outcome & { readonly outputs?: TaskOutputs }>;
}

/** The place where the servers run. Each function that changes something can be killed at any point, and repeated. */
export interface RecoveryDriver {
  readonly cluster: ClusterSpec;
  readonly platform: Platform;
  /** Reaches the running servers. */
  readonly transport: Transport;
  /** Reaches the disks of the servers that this run has stopped. */
  readonly diskTransport: (run: string) => Transport;
  /** Whether `diskTransport` also works before the servers stop. */
  readonly copiesEarly: boolean;
  /** What the operator types before a command for this member. Absent: the operator logs in. */
  readonly commandPrefix?: (address: Address) => string;
  /** Keeps other recoveries out. It stops no server. */
  readonly claim: (work: RecoveryContext) => Promise<Outcome>;
  /** Prepares the hosts. Unlike a claim, that is not undone if it fails. */
  readonly beforeStop?: readonly DriverTask[];
  /** What has changed since the survey, so that no server may stop. Null: nothing. */
  readonly stopObstacle: (work: RecoveryContext) => Promise<Outcome | null>;
  /** Afterwards no survivor can start by itself, and each disk has the mark of the run. */
  readonly stop: (work: RecoveryContext) => Promise<Outcome>;
  /** Keeps the other stores of the stopped hosts. */
  readonly afterKeeping?: readonly DriverTask[];
  readonly replace: (work: RecoveryContext, data: NewData) => Promise<Outcome>;
  readonly start: (work: RecoveryContext) => Promise<Outcome>;
  /** Further checks of the recovered ensemble. */
  readonly lastChecks: RunTasks['afterRun'];
  /** Removes all marks: at the end, or if the recovery is given up before its first stop. */
  readonly release: (work: RecoveryContext) => Promise<Outcome>;
  /** Those of these hosts that another recovery would have to give up. Read-only. */
  readonly lostAmong: (addresses: readonly Address[], signal: AbortSignal) => Promise<readonly Address[]>;
}
