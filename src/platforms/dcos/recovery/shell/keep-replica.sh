# Copies the replica of a stopped master into the backup of this run. Safe to repeat.
. ../../../../servers/recovery/shell/claim.sh
. ../../../../servers/storage/retention/shell/keep-or-delete.sh
. ../../shell/lib/stop-units.sh
. ./replica.sh

require_claim
require_voters_down
if [ -d "$replica" ] && ! find_kept_replica "$run"; then
  # That folder exists only if ZooKeeper had files to keep.
  kept=$(kept_place "$data" "$run")
  [ -d "$kept" ] || kept=$kept_root/$run
  kept=$kept/mesos-logs/$log_name
  text=$({ umask 077 && rm -rf "$kept.partial" && mkdir -p "${kept%/*}" && cp -a -L "$replica" "$kept.partial" &&
    sync && mv -T "$kept.partial" "$kept" && sync; } 2>&1) || fail write "$text"
  say did "kept $kept"
fi
