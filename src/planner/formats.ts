// Which version of the format a plan needs, so that no earlier release misreads it (docs/reference/compatibility.md).

import { movesFiles } from '../model/change/setting.js';
import { securePortIn } from '../model/settings/client-tls.js';
import type { Plan } from './plan.js';
import type { Recovery } from './recovery/recovery.js';
import { areSecurityRounds } from './route/setting-rounds.js';
import { partsOf } from './work/added-restarts.js';
import {
  beginsReconfiguration,
  fullStopReleaseOf,
  isByReconfiguration,
  movesIn,
  newSettingsOf,
  reboots,
  resizeIn,
  rollingWorkOf,
  workOf,
  hasPods,
  keptPodsIn,
} from './work/stage-work.js';

type VersionIn<Schema> = Schema extends `succession.plan/${infer Version extends number}` ? Version : never;
type FormatVersion = VersionIn<Plan['schema']>;

type Content = Pick<
  Plan,
  'platform' | 'zookeeper' | 'otherReleases' | 'gone' | 'halfDone' | 'stages' | 'restore'
>;

interface Feature {
  readonly version: FormatVersion;
  /** Completes "A plan with …". */
  readonly name: string;
  readonly isIn: (plan: Content) => boolean;
}

/** In the order of their versions. All new features of one release share one number. */
const features: readonly Feature[] = [
  // An earlier release would run such a plan as if all members had the list `from`.
  { version: 2, name: '`halfDone`', isIn: ({ halfDone }) => halfDone !== undefined },
  { version: 2, name: 'a recovery', isIn: (plan) => recoveriesIn(plan).length > 0 },
  { version: 3, name: '`reboot`', isIn: reboots },
  // An earlier release would restart the servers without a check of their certificates and logins.
  {
    version: 3,
    name: 'several stages that change TLS or SASL between the servers',
    isIn: ({ stages }) => areSecurityRounds(stages),
  },
  // 0.2.0 would take a damaged source for a whole one.
  { version: 4, name: 'a damaged disk', isIn: (plan) => recoveriesIn(plan).some(hasDamage) },
  { version: 5, name: 'an added stage of restarts', isIn: hasRepairStage },
  { version: 6, name: '`move`', isIn: ({ stages }) => movesIn(stages).length > 0 },
  { version: 6, name: 'reconfigEnabled=true', isIn: ({ stages }) => stages.some(beginsReconfiguration) },
  { version: 7, name: 'pods', isIn: hasPods },
  { version: 8, name: 'a new number of pods', isIn: (plan) => resizeIn(plan) !== undefined },
  // An earlier release has no tasks for it, and would leave the pods stopped.
  { version: 8, name: 'a recovery of pods', isIn: (plan) => hasPods(plan) && recoveriesIn(plan).length > 0 },
  {
    version: 9,
    name: '`before`',
    isIn: (plan) => recoveriesIn(plan).some(({ source }) => source.before !== undefined),
  },
  {
    version: 9,
    name: 'an archive',
    isIn: (plan) => recoveriesIn(plan).some(({ source }) => source.kind === 'file'),
  },
  {
    version: 9,
    name: '`mesosLogs`',
    isIn: (plan) => recoveriesIn(plan).some(({ mesosLogs }) => mesosLogs !== undefined),
  },
  // An earlier release would evict the pods.
  { version: 9, name: '`keepsPods`', isIn: (plan) => keptPodsIn(plan).kind !== 'none' },
  { version: 9, name: '`halfDone` on pods', isIn: (plan) => hasPods(plan) && plan.halfDone !== undefined },
  // An earlier release would keep them.
  {
    version: 10,
    name: 'the end of all sessions',
    isIn: (plan) => recoveriesIn(plan).some(({ sessions }) => sessions?.kind === 'end'),
  },
  {
    version: 10,
    name: 'a restart of all servers at once',
    isIn: ({ stages }) => stages.some(({ kind, fullStop }) => kind === 'restart' && fullStop),
  },
  // An earlier release would finish it without a write.
  { version: 10, name: '`restore`', isIn: ({ restore }) => restore !== undefined },
  // An earlier release would stop all servers before the first restart, and take no notice of the other releases.
  {
    version: 11,
    name: '`fullStopFor`',
    isIn: ({ stages }) => stages.some((stage) => fullStopReleaseOf(stage) !== undefined),
  },
  // An earlier release would set no access list, and watch no member.
  { version: 11, name: '`restore.load`', isIn: ({ restore }) => restore?.load !== undefined },
  { version: 11, name: '`otherReleases`', isIn: ({ otherReleases }) => otherReleases !== undefined },
  // An earlier release would resume such a run, change zoo.cfg, and start the servers without their files.
  {
    version: 11,
    name: 'another dataDir or dataLogDir',
    isIn: ({ stages }) => stages.some((stage) => movesFiles(newSettingsOf(stage))),
  },
  // An earlier release would resume such a run, and restart the servers without a handshake.
  {
    version: 11,
    name: 'a secureClientPort',
    isIn: ({ stages }) => stages.some((stage) => securePortIn(newSettingsOf(stage)) !== null),
  },
  // An earlier release would keep a pod that must be new.
  { version: 11, name: '`newPods`', isIn: (plan) => keptPodsIn(plan).kind === 'unchanged' },
];

/** The plan in the oldest version that has all its features. */
export function withSchema(plan: Omit<Plan, 'schema'>): Plan {
  return { schema: `succession.plan/${newestFeatureIn(plan)?.version ?? 1}`, ...plan };
}

/** A sentence if the version of a stored plan is too low for its features. Each later version has them too. */
export function formatFaults(plan: Plan): readonly string[] {
  const feature = newestFeatureIn(plan);
  if (feature === undefined || feature.version <= Number(plan.schema.split('/')[1])) return [];
  return [`A plan with ${feature.name} needs the schema succession.plan/${feature.version}.`];
}

function newestFeatureIn(plan: Content): Feature | undefined {
  return features.findLast(({ isIn }) => isIn(plan));
}

function recoveriesIn({ stages }: Content): readonly Recovery[] {
  return stages.map(workOf).flatMap((work) => (work.kind === 'recovery' ? [work.recovery] : []));
}

function hasDamage({ source, disks }: Recovery): boolean {
  return [source.integrity, ...disks].some((one) => one?.kind === 'damaged');
}

/**
 * Version 1 has added restarts too, but only before a change by restarts, for a `--gone` member of ZooKeeper 3.5.0 or up to
 * 3.4.6. That is a fact of the stored format, so it does not follow the table of releases.
 */
function hasRepairStage({ zookeeper, gone, stages }: Content): boolean {
  const { before, change, after } = partsOf(stages);
  const isKnown =
    gone.length > 0 &&
    /^3\.(?:4\.[0-6]|5\.0)(?!\d)/.test(zookeeper) &&
    change.every((stage) => rollingWorkOf(stage) === null && !isByReconfiguration(stage));
  return after.length > 0 || (before.length > 0 && !isKnown);
}
