// Broken guards that StrykerJS can't make: in shell scripts, in words such as `'wipe'`, and where a test needs a real shell.
// Each replaces a piece of source text, and its test must notice that. Paths are below src/.
//
// These mutants really delete, with the rights of whoever runs them. A mutant may drop or turn a condition. It must never
// change or empty a path, so that each `rm` stays in the folder that its test has made.

export interface QuotedMutant {
  readonly file: string;
  /** It must occur exactly once in `file`. */
  readonly find: string;
  readonly replace: string;
  readonly test: string;
}

/** Without a second text, the first one becomes the shell's empty command. */
type Change = readonly [find: string, replace?: string];

function noticedBy(
  test: string,
  files: Readonly<Record<string, readonly Change[]>>,
): readonly QuotedMutant[] {
  return Object.entries(files).flatMap(([file, changes]) =>
    changes.map(([find, replace = ':']) => ({ file, find, replace, test })),
  );
}

const [hosts, pods, dcos] = ['platforms/zookeeper', 'platforms/kubernetes', 'platforms/dcos'];
const backup = `${hosts}/tasks/backup`;
const beforeRun = 'servers/backup/before-run';
const claim: Change = ['\nrequire_claim', '\n:'];

export const quotedMutants: Readonly<Record<string, readonly QuotedMutant[]>> = {
  'quoted-keep': [
    ...noticedBy('servers/storage/retention/shell/keep-or-delete.test.ts', {
      'servers/storage/retention/shell/keep-or-delete.sh': [
        ['if has_data &&', 'if false && has_data &&'],
        ['[ "$1" != "$kept_name" ]', '[ -z "$1" ]'],
        ["'%n %s %y'", "'%n %s %Y'"],
        ['for named_folder in "$data" "$log"', 'for named_folder in "$data"'],
        ['[ -n "$kept_name" ] ||', ': ||'],
        ['    fail write "$text"\n  fi', '  fi'],
        ['&& sync "$kept" 2>&1) || fail write "$text"', '&& sync "$kept" 2>&1)'],
        ['for emptied in "$data" "$log"; do', 'for emptied in "$data"; do'],
      ],
      'servers/host/shell/server.sh': [['"$data/version-2"/* "$log/version-2"/*', '"$data/version-2"/*']],
    }),
    ...noticedBy('servers/storage/retention/keep-or-delete.test.ts', {
      'servers/storage/retention/shell/keep-or-delete.sh': [
        ['if [ "$3" = link ]; then link_files', 'if true; then link_files'],
        ['[ -d "$kept" ] && [ "$3" = link ]', '[ -d "$kept" ]'],
        ['touch "$2/$kept_mark"'],
      ],
      'servers/storage/retention/shell/keep-files.sh': [['keep_disk "$disk" "$how"']],
    }),
    ...noticedBy('servers/storage/retention/keep-before-change.test.ts', {
      'servers/storage/retention/keep-before-change.ts': [
        ["keep: 'start'", 'keep: null'],
        [
          "await disks.record(decision.kept);\n      return act('');",
          'await disks.record(decision.kept);\n      return act(decision.kept.name);',
        ],
      ],
    }),
    ...noticedBy('servers/storage/retention/decide-retention.test.ts', {
      'servers/storage/retention/decide-retention.ts': [
        ["answer.kind === 'contained' &&", "answer.kind !== 'other-history' &&"],
        ["&& givenUp === ''", "&& givenUp === 'never'"],
      ],
    }),
  ],
  'quoted-wipe': [
    ...noticedBy(`${hosts}/shell/data.test.ts`, {
      [`${hosts}/shell/data.sh`]: [
        ['! has_stamp || return 0'],
        ['[ "$1" = wipe ] || fail leftovers', ': || fail leftovers'],
        ['|| fail installed-otherwise "$pid"', ''],
        ['wipe_disk "$freed"', 'wipe_disk "$(disk_name)"'],
        [' && [ "$stamp_of_copy" = "$1" ]', ''],
        ["'' | 0) ;;", "'') ;;"],
      ],
      [`${hosts}/shell/install.sh`]: [
        ['[ "$leftovers" = keep ] || prepare_disk "$leftovers"', 'prepare_disk wipe'],
      ],
      [`${hosts}/shell/join.sh`]: [['prepare_disk "$leftovers"', 'prepare_disk wipe']],
      [`${hosts}/shell/seed.sh`]: [['prepare_disk "$leftovers"', 'prepare_disk wipe']],
      [`${hosts}/shell/discard-seed.sh`]: [['wipe_disk "$freed"', 'wipe_disk "$(disk_name)"']],
      [`${hosts}/platform.ts`]: [['context.disks,', 'undefined,']],
    }),
    ...noticedBy(`${pods}/actions/shell/empty-disk.test.ts`, {
      [`${pods}/actions/shell/empty-disk.sh`]: [
        ['|| exit 0', ''],
        ['[ "$leftovers" = wipe ]'],
        ['empty_disk "$freed"', 'empty_disk "$(disk_name)"'],
      ],
    }),
    ...noticedBy(`${pods}/actions/hold-pod.test.ts`, {
      [`${pods}/actions/hold-pod.ts`]: [['(hasPodEnded ?', '(!hasPodEnded ?']],
    }),
    ...noticedBy(`${dcos}/shell/actions/install.test.ts`, {
      [`${dcos}/shell/actions/install.sh`]: [
        ['if has_own_stamp && has_started', 'if false'],
        ['if ! has_own_stamp', 'if false'],
        ['[ "$leftovers" = wipe ]'],
        ['! exhibitor_runs ||', ': ||'],
        ['"$moved_work_dir" "$freed"', '"$moved_work_dir" "$(disk_name)"'],
      ],
    }),
    ...noticedBy(`${dcos}/shell/lib/wipe.test.ts`, {
      [`${dcos}/shell/lib/wipe.sh`]: [
        ['set_data_aside "${1-}" "${2-}"'],
        ['set_data_aside "${1-}" "${2-}"', 'set_data_aside "${1-}" "$(disk_name)"'],
        ['[ -n "$mesos_log" ] || continue', 'continue'],
        ['"$own_place/"; } 2>&1) ||\n      fail write "$output"', '"$own_place/"; } 2>&1)'],
      ],
    }),
    ...noticedBy('engine/loop/wiped-hosts.test.ts', {
      'engine/loop/action-for.ts': [
        ["phase === 'done' && hasDifferentData", "phase === 'done' || hasDifferentData"],
        ["=== 'wipe' ? 'wipe' : 'keep'", "=== 'wipe' ? 'wipe' : 'wipe'"],
        ['isOutgoing && hasSeed', 'isOutgoing'],
        ['leftovers: mayBeWiped(target) ?', 'leftovers: true ?'],
        ['isFresh ? leftoversOf', 'true ? leftoversOf'],
      ],
    }),
    ...noticedBy(`${hosts}/tasks/observers/change-observers.test.ts`, {
      [`${hosts}/tasks/observers/change-observers.ts`]: [
        ["hadData ? 'keep'", "hadData ? 'wipe'"],
        ["'keep' : 'refuse'", "'keep' : 'wipe'"],
      ],
    }),
  ],
  'quoted-prune': [
    ...noticedBy(`${beforeRun}/earlier-backups.test.ts`, {
      [`${beforeRun}/earlier-backups.ts`]: [["=== 'contained'", "!== 'unread'"]],
    }),
    ...noticedBy('servers/storage/copies/host-copies.test.ts', {
      'servers/storage/copies/shell/delete-copy.sh': [
        ['in_each_root refuse_used'],
        ["fail 'a recovery has begun or ended on this host'"],
      ],
    }),
    ...noticedBy('operations/delete-backup.test.ts', {
      'operations/delete-backup.ts': [
        ['if (needing !== undefined)', 'if (false)'],
        ['[...losses, ...catalogue.doubts]', 'losses'],
      ],
    }),
    ...noticedBy(`${backup}/backup-task.test.ts`, {
      [`${beforeRun}/run-backup.ts`]: [
        ['contained.includes(name))', 'true)'],
        ['remaining = contained.filter', 'remaining = copies.map(({ name }) => name).filter'],
        ['remaining.slice(0, -1)', 'remaining'],
        ['if (backups.length > 0)', 'if (true)'],
      ],
      'servers/storage/copies/shell/backups.sh': [
        ['"$1/$kept_mark" "$2/$kept_mark" ', ''],
        [' "$1/zoo.cfg"', ''],
        [' "$1/version-2/currentEpoch"', ''],
      ],
    }),
    ...noticedBy(`${backup}/shell/backup-scripts.test.ts`, {
      [`${beforeRun}/shell/copy-data-files.sh`]: [
        ['is_kept "$1" || ', ''],
        ['is_last "$1" || ', ''],
        ['[ "$stays" = no ]'],
        ['eval "set -- $obsolete"', 'eval "set -- $obsolete $outdated"'],
        ['if [ -n "$newest_log" ]', 'if false'],
      ],
      'servers/storage/copies/shell/backups.sh': [['[ -e "$former_folder/myid" ]', 'false']],
      [`${backup}/shell/end-backup.sh`]: [['[ ! -d "$place/$run.partial" ] ||', 'false ||']],
    }),
  ],
  'quoted-recover': [
    ...noticedBy(`${hosts}/recovery/shell/replace-data.test.ts`, {
      'servers/recovery/shell/new-data.sh': [
        ['[ -e "$new_snapshots/complete" ]'],
        ['write_file "$replacing_file"'],
        ['[ ! -e "$new_snapshots/emptied" ]'],
        ['[ -d "$(kept_place "$data" "$run")" ]'],
        ["else empty_disk ''", 'else empty_disk "$(disk_name)"'],
      ],
      'servers/recovery/shell/keep-disk.sh': [
        claim,
        ['require_stopped'],
        ['[ -e "$replacing_file" ]', 'false'],
        ['keep_disk "$run" link'],
      ],
      'servers/recovery/shell/claim-host.sh': [['fail other-recovery']],
      'servers/recovery/shell/begin-copy.sh': [claim],
      'servers/recovery/shell/release-host.sh': [['|| exit 0', '']],
      'servers/recovery/shell/end-copy.sh': [['fail copy-differs']],
      'servers/recovery/shell/file-part.sh': [
        ['head -c "$to" "$file"', 'cat "$file"'],
        [' | head -c "$((to - from))"', ''],
      ],
      [`${hosts}/recovery/shell/replace-data.sh`]: [claim, ['require_stopped'], ['! has_stamp']],
    }),
    ...noticedBy(`${pods}/recovery/repeated-scripts.test.ts`, {
      [`${pods}/recovery/shell/replace-pod-data.sh`]: [
        claim,
        ['[ "$(cat "$stamp_file" 2>/dev/null)" != "$new_stamp" ]'],
      ],
    }),
    ...noticedBy(`${dcos}/recovery/shell/replicas.test.ts`, {
      [`${dcos}/recovery/shell/keep-replica.sh`]: [
        claim,
        ['require_voters_down'],
        ['[ -d "$replica" ]', 'false'],
        [' && ! find_kept_replica "$run"', ''],
      ],
      [`${dcos}/recovery/shell/replace-replica.sh`]: [claim, ['require_voters_down'], ['fail copy-differs']],
      [`${dcos}/shell/lib/start-units.sh`]: [['fail logs-in-use']],
    }),
    ...noticedBy('servers/recovery/source/find-source.test.ts', {
      'servers/recovery/source/find-source.ts': [["kind === 'other-history'", "kind === 'unknown'"]],
    }),
    ...noticedBy('servers/recovery/copy/copy-data.test.ts', {
      'servers/recovery/copy/copy-data.ts': [
        ["facts?.integrity?.kind === 'damaged'", 'false'],
        ['facts?.last.zxid !== source.last.zxid ||', 'facts === null ||'],
        ['facts.last.at !== source.last.at', 'false'],
        ["'backup' ? source.run : kept", "'backup' ? source.run : null"],
      ],
    }),
    ...noticedBy('servers/recovery/source/compare-disks.test.ts', {
      'servers/recovery/source/compare-disks.ts': [
        ['Math.max(highestEpoch', 'Math.min(highestEpoch'],
        ["if (verdict.kind === 'changed')", 'if (false)'],
      ],
    }),
    ...noticedBy('servers/backup/open/local-backup.test.ts', {
      'servers/backup/open/check-manifest.ts': [
        ["digest('hex') !== sha256", "digest('hex').length !== sha256.length"],
      ],
      'servers/backup/open/unpack-file.ts': [['readBytes <= contentEnd', 'false']],
    }),
    ...noticedBy('servers/backup/create/write-archive.test.ts', {
      'servers/backup/create/write-archive.ts': [[' || received !==', ' && received !==']],
    }),
  ],
  'quoted-loss': [
    // This file makes a plan while it loads. With StrykerJS, a mutant that throws there counts as a survivor.
    ...noticedBy('planner/findings/release-change-findings.test.ts', {
      'model/change/large-session.ts': [
        ['2 * bytes > limitBytes', 'bytes > limitBytes'],
        ["?? 'true')", "?? 'false')"],
      ],
    }),
    ...noticedBy('servers/checks/data/compare-served-trees.test.ts', {
      'servers/checks/data/znode-differences.ts': [
        ['isAhead: () => true', 'isAhead: () => false'],
        [' ${checksum}`', '`'],
        ['own.mzxid >= other.mzxid', 'own.mzxid > other.mzxid'],
        ['own.aversion > other.aversion', 'false'],
        [' || own.pzxid > other.pzxid', ''],
      ],
    }),
    ...noticedBy('servers/restore/plan-writes.test.ts', {
      'servers/restore/plan-writes.ts': [
        ['overwrite && facts.unread.length > 0', 'false'],
        ['exposed.length > 0', 'false'],
        ['facts.beyondLimit.length > 0', 'false'],
      ],
    }),
    ...noticedBy('servers/restore/restore-leftovers.test.ts', {
      'servers/restore/restore-leftovers.ts': [
        ['!hasLeftovers(folder.path) || ', ''],
        [' || (await isWorkedOn(folder.path))', ''],
        ["(await readMark(folder)) !== 'none'", 'false'],
        ["journal.kind === 'damaged'", 'false'],
        ['journal.records.length > 0', 'false'],
      ],
    }),
  ],
  'quoted-move': [
    ...noticedBy(`${hosts}/shell/move-files.test.ts`, {
      [`${hosts}/shell/move-files.sh`]: [
        [' && is_same "$log" "$to_log"', ''],
        [' && is_same "$log" "$from_log"', ''],
        ['if ! is_same "$left_data" "$data"', 'if true'],
        ['is_same "$(dirname "$(readlink -f "$data/myid")")" "$left_data"', 'false'],
        ['rm -f "$left_data/myid"'],
        ['"$duplicate" 2>&1 && sync', '"$duplicate" 2>&1; sync'],
        ['fail folder-copy "$original"'],
        ['each_move require_empty'],
        ['keep_disk "$moved_disk" link'],
        ['each_move copy_moved'],
        ['text=$(copy_own_files 2>&1)'],
        ['if alive || ', 'if '],
        ['[ "$(each_move state_of_moved)" != "$state_before" ]', 'false'],
      ],
      [`${hosts}/shell/movable.sh`]: [
        ['log:log.* | ', ''],
        ['data:snapshot.* | ', ''],
        [' | data:*Epoch', ''],
        ['[ -z "$other_file" ]'],
        ['fail folder-used "$3/myid"'],
        [' && is_same "$named_log" "$log"', ''],
        ['|| each_move require_empty', ''],
      ],
      'servers/storage/retention/shell/keep-or-delete.sh': [
        [' && [ ! "$2/version-2" -ef "$3/version-2" ]', ''],
        ['[ -e "$kept/$1" ]'],
      ],
    }),
    ...noticedBy(`${hosts}/shell/carry-configuration.test.ts`, {
      [`${hosts}/shell/carry-configuration.sh`]: [
        ['[ ! -e "$configuration" ] && ', ''],
        ['! is_taken "$2"'],
        ['while is_taken "$unused"', 'while false'],
        ['[ -e "$1.copied" ] && ', ''],
        [' && [ "$1" != "$(readlink -f "$configuration")" ]', ''],
      ],
    }),
  ],
};
