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

const backup = 'servers/backup/before-run';
const mesos = 'platforms/dcos/recovery/mesos';

export const decisions: readonly Decision[] = [
  {
    name: 'history',
    floor: 77,
    code: {
      'servers/storage/history/compare-history.ts': [
        'compareHistory',
        'quickAnswer',
        'fullAnswer',
        'historyToSearch',
        'aheadWords',
        'isSuspect',
        'compareSegment',
        'lastOfOwnHistory',
        'transactionAnswer',
        'skippedAnswer',
        'zxidBehind',
      ],
      'servers/storage/history/find-transaction.ts': 'all',
      'servers/storage/history/snapshot-only-writes.ts': 'all',
      'servers/storage/history/skipped-writes.ts': 'all',
      'servers/storage/history/log-segments.ts': 'all',
      'servers/storage/history/suspected-history.ts': 'all',
    },
    tests: [
      'servers/storage/history/compare-history.test.ts',
      'servers/recovery/source/two-histories.test.ts',
    ],
  },
  {
    name: 'keep',
    floor: 91,
    code: {
      'servers/storage/history/ensemble-history.ts': 'all',
      'servers/storage/retention/decide-retention.ts': 'all',
      'servers/storage/retention/given-up-history.ts': 'all',
      'servers/storage/retention/keep-before-change.ts': 'all',
      'servers/storage/retention/planned-retention.ts': ['plannedDiskUses', 'plannedDiskProblems'],
      'platforms/zookeeper/actions/discard-seed.ts': 'all',
    },
    tests: [
      'servers/storage/retention/decide-retention.test.ts',
      'servers/storage/retention/keep-before-change.test.ts',
      'servers/storage/retention/planned-retention.test.ts',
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
      'engine/loop/returning-members.ts': 'all',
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
      'platforms/kubernetes/actions/deleted-claims.ts': ['claimProblems', 'deletedClaims', 'dataClaimsOf'],
    },
    tests: [
      'engine/loop/wiped-hosts.test.ts',
      'platforms/kubernetes/actions/hold-pod.test.ts',
      'platforms/kubernetes/actions/deleted-claims.test.ts',
    ],
  },
  {
    name: 'prune',
    floor: 93,
    code: {
      [`${backup}/earlier-backups.ts`]: 'all',
      'servers/storage/copies/compare-copy.ts': 'all',
      [`${backup}/backup-files.ts`]: ['filesToKeep', 'roomFor'],
    },
    tests: [
      `${backup}/earlier-backups.test.ts`,
      `${backup}/backup-files.test.ts`,
      'servers/storage/copies/compare-copy.test.ts',
    ],
  },
  {
    name: 'source',
    floor: 85,
    code: {
      'planner/recovery/choose-disk.ts': [
        'isBetterDisk',
        'rankedDisks',
        'firstRanked',
        'chooseDisk',
        'hasValidFiles',
        'recoveryEpoch',
      ],
      'servers/recovery/source/find-source.ts': [
        'findSource',
        'latestData',
        'servingDisks',
        'bestDisk',
        'withoutLogs',
        'namedDisk',
        'findBackup',
        'findLocalBackup',
      ],
      'servers/recovery/source/find-point-in-time.ts': ['cutBestCandidate'],
      'servers/recovery/source/missing-transactions.ts': [
        'findMissingTransactions',
        'compareWithChosen',
        'historyOn',
        'passedOverBackups',
      ],
    },
    tests: [
      'planner/recovery/choose-disk.test.ts',
      'servers/recovery/source/find-source.test.ts',
      'servers/recovery/source/two-histories.test.ts',
    ],
  },
  {
    name: 'replace',
    floor: 92,
    code: {
      'servers/recovery/source/compare-disks.ts': ['sourceAfterStop'],
      'servers/recovery/source/purged-source.ts': 'all',
      'servers/recovery/source/read-sources.ts': ['readOnHost', 'readPart'],
      'servers/recovery/recovery-request.ts': ['withSource'],
      [`${mesos}/choose-replica.ts`]: ['chooseReplica', 'keepsAgreed'],
      [`${mesos}/replace-replicas.ts`]: 'all',
    },
    tests: [
      'servers/recovery/source/compare-disks.test.ts',
      'servers/recovery/copy/copy-data.test.ts',
      'servers/recovery/recovery-request.test.ts',
      `${mesos}/choose-replica.test.ts`,
      `${mesos}/replace-replicas.test.ts`,
    ],
  },
  {
    name: 'cut',
    floor: 71,
    code: {
      'servers/recovery/point-in-time/truncate-disk.ts': [
        'truncateDisk',
        'startBefore',
        'isSkipped',
        'endsAtCut',
      ],
      'servers/storage/disk/disk-before-zxid.ts': 'all',
      'servers/recovery/point-in-time/find-time.ts': 'all',
      'servers/recovery/point-in-time/snapshot-span.ts': 'all',
    },
    tests: [
      'servers/recovery/point-in-time/truncate-disk.test.ts',
      'servers/storage/disk/disk-before-zxid.test.ts',
    ],
  },
  {
    name: 'deletion',
    floor: 83,
    code: { 'servers/recovery/point-in-time/choose-deletion.ts': 'all' },
    tests: ['servers/recovery/point-in-time/choose-deletion.test.ts'],
  },
  {
    name: 'local-backup',
    floor: 84,
    code: {
      'servers/backup/open/check-manifest.ts': 'all',
      'servers/backup/open/folder-files.ts': 'all',
      'servers/backup/open/find-server-files.ts': ['serverFiles', 'renamedSnapshot'],
      'servers/backup/open/unpack-file.ts': ['fileOf'],
    },
    tests: ['servers/backup/open/local-backup.test.ts'],
  },
  {
    name: 'archive',
    floor: 70,
    code: {
      'servers/backup/create/choose-file-parts.ts': 'all',
      'servers/backup/create/write-archive.ts': 'all',
    },
    tests: ['servers/backup/create/write-archive.test.ts'],
  },
  {
    name: 'agreement',
    floor: 79,
    code: { 'servers/backup/create/agreeing-members.ts': 'all' },
    tests: ['servers/backup/create/agreeing-members.test.ts'],
  },
  {
    name: 'order',
    floor: 87,
    code: {
      'model/releases.ts': ['hazardIn', 'needsRemedy', 'knownLossIn', 'hazardsIn', 'isInRange', 'rankOf'],
      'planner/stage-releases.ts': ['requestedReleases', 'releasesAround', 'releaseRules'],
      'planner/predict/stale.ts': 'all',
      'planner/schedule/without-stale.ts': 'all',
    },
    tests: [
      'model/releases.test.ts',
      'planner/stage-releases.test.ts',
      'planner/schedule/safe-orders.test.ts',
    ],
  },
  {
    name: 'election',
    floor: 74,
    code: {
      'engine/observe/release-rules.ts': 'all',
      'engine/observe/can-stall.ts': 'all',
      'engine/loop/stalled-election.ts': 'all',
    },
    tests: [
      'engine/loop/outliving.test.ts',
      'engine/loop/stalled-election.test.ts',
      'engine/loop/held-leader.test.ts',
    ],
  },
  {
    name: 'members',
    floor: 63,
    code: {
      'engine/loop/compare-members.ts': 'all',
      'engine/loop/log-holes.ts': 'all',
      'engine/loop/unread-members.ts': ['awaitNextReading', 'awaitUnread'],
      'engine/tasks/final-check.ts': ['finalVerdict', 'membersAtEnd'],
      'engine/tasks/keep-after-loss.ts': ['mayHaveWrites', 'keepFilesOf'],
    },
    tests: ['engine/loop/read-members.test.ts', 'engine/loop/compare-members.test.ts'],
  },
  {
    name: 'znodes',
    floor: 74,
    code: {
      'servers/checks/data/compare-served-trees.ts': 'all',
      'servers/checks/data/znode-differences.ts': 'all',
      'servers/checks/data/same-znodes.ts': 'all',
      'servers/storage/history/epoch-ends.ts': 'all',
    },
    tests: [
      'servers/checks/data/compare-served-trees.test.ts',
      'servers/checks/data/same-znodes.test.ts',
      'servers/storage/history/epoch-ends.test.ts',
    ],
  },
  {
    name: 'restore',
    floor: 77,
    code: {
      'servers/storage/tree/read-deleted.ts': 'all',
      'servers/restore/plan-changes.ts': [
        'planChanges',
        'changeOfPresent',
        'lasting',
        'isSameValue',
        'countNewChildren',
        'grantWithin',
      ],
    },
    tests: ['servers/storage/tree/read-deleted.test.ts', 'servers/restore/plan-changes.test.ts'],
  },
  {
    name: 'operator',
    floor: 85,
    code: {
      'platforms/kubernetes/observe/foreign-changes.ts': 'all',
      'platforms/kubernetes/under-operator.ts': [
        'isAccepted',
        'whyNotNow',
        'guarded',
        'changeAlarms',
        'guardedTasks',
      ],
      'platforms/kubernetes/actions/hold-pod.ts': ['changedSet'],
    },
    tests: ['platforms/kubernetes/under-operator.test.ts'],
  },
];
