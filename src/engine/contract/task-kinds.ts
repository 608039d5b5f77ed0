// The kinds of tasks. Journals, plans and `--ignore` name them, so the engine knows those of every platform.

/** In the order in which they come in a run. */
export const taskKinds = [
  'preflight',
  'checks',
  'audit',
  'backup',
  'configure',
  'download',
  'write-key',
  'observers',
  'server-list',
  'authority',
  'certificates',
  'decommission',
  'agents',
  'dns',
  'soak',
  // Only a recovery has these.
  'claim-hosts',
  'install-masters',
  'stop-all',
  'keep-disks',
  'compare-disks',
  'copy-data',
  'replace-data',
  'start-all',
  'compare-data',
  'release-hosts',
  // Only a restore has this.
  'restore-znodes',
] as const;

export type TaskKind = (typeof taskKinds)[number];

/** Parts of the kind `checks` that `--ignore` can name alone. */
export const narrowChecks = ['clients', 'settings'] as const;

/** What `--ignore` names. `operator`: the pause of the operator of a StatefulSet, which no other name includes. */
export type IgnoredName = TaskKind | (typeof narrowChecks)[number] | 'operator';

interface TaskTraits {
  /** The duration that estimates use when no earlier run has measured this kind. */
  readonly estimateMs: number;
  /** `--ignore` accepts this kind, because the safety of the ensemble does not depend on it. */
  readonly ignorable?: true;
  /**
   * Once such a task has begun, a rollback can't bring the outgoing member back: the task removes that member
   * from other databases, or from the agents' list of masters.
   */
  readonly final?: true;
  /** The task changes nothing that a gate observes, so it can run during the gate before its stage. */
  readonly prepares?: true;
  /**
   * The task only waits for a result of its stage, so its check can run during the last gate of that stage.
   */
  readonly onlyChecks?: true;
}

/** What the engine and the views must know about each kind. */
export const taskTraits: Readonly<Record<TaskKind, TaskTraits>> = {
  preflight: { estimateMs: 60_000 },
  checks: { estimateMs: 30_000, ignorable: true, onlyChecks: true },
  audit: { estimateMs: 90_000, ignorable: true },
  backup: { estimateMs: 60_000, ignorable: true },
  configure: { estimateMs: 300_000, prepares: true },
  download: { estimateMs: 5000, prepares: true },
  'write-key': { estimateMs: 1000 },
  observers: { estimateMs: 10_000, ignorable: true },
  'server-list': { estimateMs: 1000, ignorable: true },
  authority: { estimateMs: 10_000, prepares: true },
  certificates: { estimateMs: 120_000, onlyChecks: true },
  decommission: { estimateMs: 60_000, final: true },
  agents: { estimateMs: 900_000, final: true },
  dns: { estimateMs: 60_000, ignorable: true },
  // The runbook of DC/OS asks for one hour.
  soak: { estimateMs: 3_600_000 },
  'claim-hosts': { estimateMs: 1000 },
  'install-masters': { estimateMs: 135_000 },
  'stop-all': { estimateMs: 2000 },
  'keep-disks': { estimateMs: 1000 },
  'compare-disks': { estimateMs: 1000 },
  'copy-data': { estimateMs: 20_000 },
  'replace-data': { estimateMs: 1000 },
  'start-all': { estimateMs: 4000 },
  'compare-data': { estimateMs: 2000, ignorable: true },
  'release-hosts': { estimateMs: 1000 },
  'restore-znodes': { estimateMs: 1000 },
};
