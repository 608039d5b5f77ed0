/** Kinds of tasks, in the order in which they come around a stage. */
export const taskKinds = [
  'preflight',
  'checks',
  'audit',
  'backup',
  'configure',
  'download',
  'observers',
  'server-list',
  'authority',
  'certificates',
  'decommission',
  'agents',
  'dns',
  'soak',
] as const;

export type TaskKind = (typeof taskKinds)[number];

interface TaskTraits {
  /** Duration in ms, if no earlier run measured it. */
  readonly estimateMs: number;
  /** Whether `--ignore` accepts it, because it does not protect the ensemble. */
  readonly ignorable?: true;
  /** Whether it excludes a rollback: it removes a member from other databases, or from the list of the agents. */
  readonly final?: true;
  /** Whether it can run before a stage while a gate holds: it changes nothing that a gate observes. */
  readonly prepares?: true;
  /** Whether it only waits for a result of the stage, so that it can look while the last gate of that stage holds. */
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
  observers: { estimateMs: 10_000, ignorable: true },
  'server-list': { estimateMs: 1000, ignorable: true },
  authority: { estimateMs: 10_000, prepares: true },
  certificates: { estimateMs: 120_000, onlyChecks: true },
  decommission: { estimateMs: 60_000, final: true },
  agents: { estimateMs: 900_000, final: true },
  dns: { estimateMs: 60_000, ignorable: true },
  // An hour in the runbook of DC/OS.
  soak: { estimateMs: 3_600_000 },
};
