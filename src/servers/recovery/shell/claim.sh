# The files that a recovery keeps on a host. Every script of a recovery that changes the host starts with this file.
#
# Without a quorum there is no lock in ZooKeeper. So a recovery writes its name into a file on each host, and
# each of its scripts ends at once if that file has another name.
# shellcheck disable=SC2034 # Other files use the variables.

. ../../member/shell/host.sh
. ../../actions/shell/files.sh

: "${run?}" # The name of the run.

claim_file=$data/succession.recovery
# Exists while the snapshots and logs are replaced, and contains the name of the run. Such a disk is never a source.
replacing_file=$data/succession.replacing
# The new snapshots and logs arrive here. The server ignores these folders.
new_snapshots=$data/succession-recovery/$run
new_logs=$log/succession-recovery/$run

require_claim() {
  claimed_by=$(cat "$claim_file" 2>/dev/null)
  [ "$claimed_by" = "$run" ] || fail other-recovery "${claimed_by:-none}"
}

require_stopped() {
  ! alive || fail runs-again "$pid"
}

# new_path NAME: prints where a new snapshot or log arrives.
new_path() {
  case $1 in
    log.*) printf %s "$new_logs/$1" ;;
    *) printf %s "$new_snapshots/$1" ;;
  esac
}

# Also deletes what earlier recoveries have left.
remove_new_files() {
  text=$(rm -rf "${new_snapshots%/*}" "${new_logs%/*}" 2>&1) || fail write "$text"
}
