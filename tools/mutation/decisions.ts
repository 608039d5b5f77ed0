// The functions that decide about data, which StrykerJS mutates. Paths are below src/.

export interface Decision {
  readonly name: string;
  /** The lowest score that passes, in percent. */
  readonly floor: number;
  /** For each file, its deciding functions. The others word messages, or only move bytes. */
  readonly code: Readonly<Record<string, 'all' | readonly string[]>>;
  /** They run once for each mutant. None of them may run a script that deletes. */
  readonly tests: readonly string[];
}

const backup = 'platforms/zookeeper/tasks/backup';
const mesos = 'platforms/dcos/recovery/mesos';

export const decisions: readonly Decision[] = [
  {
    name: 'history',
    floor: 77,
    code: {
      'servers/history/compare-history.ts': [
        'compareHistory',
        'quickAnswer',
        'fullAnswer',
        'historyToSearch',
        'aheadWords',
        'isSuspect',
        'stretchAnswer',
        'lastOfOwnHistory',
        'transactionAnswer',
        'skippedAnswer',
        'zxidBehind',
      ],
      'servers/history/find-transaction.ts': 'all',
      'servers/history/other-files.ts': 'all',
      'servers/history/skipped-writes.ts': 'all',
      'servers/history/stretches.ts': 'all',
    },
    tests: ['servers/history/compare-history.test.ts'],
  },
  {
    name: 'keep',
    floor: 91,
    code: {
      'servers/history/served-history.ts': 'all',
      'servers/keep/disk-fate.ts': 'all',
      'servers/keep/given-up.ts': 'all',
      'servers/keep/guard-disk.ts': 'all',
      'servers/keep/planned-disks.ts': ['plannedDiskUses', 'plannedDiskProblems'],
      'platforms/zookeeper/actions/discard-seed.ts': 'all',
    },
    tests: [
      'servers/keep/disk-fate.test.ts',
      'servers/keep/guard-disk.test.ts',
      'servers/keep/planned-disks.test.ts',
      'platforms/zookeeper/actions/discard-seed.test.ts',
    ],
  },
  {
    name: 'wipe',
    floor: 85,
    code: {
      'engine/loop/action-for.ts': [
        'stampFor',
        'replicasOf',
        'leftoversOf',
        'mayBeWiped',
        'hasDifferentData',
      ],
      'engine/loop/reseed.ts': ['reseedable'],
      'engine/run/run-disks.ts': ['diskRulesOf'],
      'platforms/kubernetes/actions/hold-pod.ts': [
        'holdPod',
        'whyNotHeld',
        'releasePod',
        'removeSecondPod',
        'emptyDisk',
        'removeFiles',
      ],
      'platforms/kubernetes/actions/act-on-pod.ts': ['actOn'],
      'platforms/kubernetes/actions/keep-pod-disks.ts': ['keepBeforeStart'],
      'platforms/kubernetes/examine/deleted-claims.ts': ['claimFaults', 'deletedClaims', 'dataClaimsOf'],
    },
    tests: [
      'engine/loop/wiped-hosts.test.ts',
      'platforms/kubernetes/actions/hold-pod.test.ts',
      'platforms/kubernetes/examine/deleted-claims.test.ts',
    ],
  },
  {
    name: 'prune',
    floor: 93,
    code: {
      [`${backup}/earlier-backups.ts`]: 'all',
      [`${backup}/backup-files.ts`]: ['filesToKeep', 'roomFor'],
    },
    tests: [`${backup}/earlier-backups.test.ts`, `${backup}/backup-files.test.ts`],
  },
  {
    name: 'source',
    floor: 85,
    code: {
      'planner/recovery/choose-disk.ts': [
        'isBetterDisk',
        'rankedDisks',
        'chooseDisk',
        'hasValidFiles',
        'recoveryEpoch',
      ],
      'planner/recovery/disk-history.ts': 'all',
      'servers/recovery/find-source.ts': [
        'findSource',
        'latestData',
        'servingDisks',
        'bestDisk',
        'withoutLogs',
        'namedDisk',
        'findBackup',
        'findBrought',
      ],
      'servers/recovery/find-moment.ts': ['cutBestCandidate'],
      'servers/recovery/passed-over.ts': ['findPassedOver', 'historyOn', 'passedOverBackups'],
    },
    tests: ['planner/recovery/choose-disk.test.ts', 'servers/recovery/find-source.test.ts'],
  },
  {
    name: 'replace',
    floor: 92,
    code: {
      'servers/recovery/compare-disks.ts': ['sourceAfterStop'],
      'servers/recovery/purged-source.ts': 'all',
      'servers/recovery/read-sources.ts': ['readOnHost', 'readPart'],
      'servers/recovery/recovery-request.ts': ['withSource'],
      [`${mesos}/choose-replica.ts`]: ['chooseReplica', 'keepsAgreed'],
      [`${mesos}/replace-replicas.ts`]: 'all',
    },
    tests: [
      'servers/recovery/compare-disks.test.ts',
      'servers/recovery/copy-data.test.ts',
      'servers/recovery/recovery-request.test.ts',
      `${mesos}/choose-replica.test.ts`,
      `${mesos}/replace-replicas.test.ts`,
    ],
  },
  {
    name: 'cut',
    floor: 71,
    code: {
      'servers/moment/cut-disk.ts': ['cutDisk', 'startBefore', 'isSkipped', 'endsAtCut'],
      'servers/moment/disk-before.ts': 'all',
      'servers/moment/find-time.ts': 'all',
      'servers/moment/snapshot-span.ts': 'all',
    },
    tests: ['servers/moment/cut-disk.test.ts', 'servers/moment/disk-before.test.ts'],
  },
  {
    name: 'deletion',
    floor: 74,
    code: { 'servers/moment/choose-deletion.ts': 'all' },
    tests: ['servers/moment/choose-deletion.test.ts'],
  },
  {
    name: 'brought',
    floor: 84,
    code: {
      'servers/brought/check-manifest.ts': 'all',
      'servers/brought/folder-files.ts': 'all',
      'servers/brought/server-files.ts': ['serverFiles', 'renamedSnapshot'],
      'servers/brought/unpack-file.ts': ['fileOf'],
    },
    tests: ['servers/brought/brought-disk.test.ts'],
  },
  {
    name: 'archive',
    floor: 70,
    code: {
      'servers/archive/choose-parts.ts': 'all',
      'servers/archive/write-archive.ts': 'all',
    },
    tests: ['servers/archive/write-archive.test.ts'],
  },
  {
    name: 'agreement',
    floor: 79,
    code: { 'servers/archive/agreeing-members.ts': 'all' },
    tests: ['servers/archive/agreeing-members.test.ts'],
  },
];
