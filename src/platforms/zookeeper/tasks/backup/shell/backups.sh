# Where the backups are, and which of them a run may delete.

. ../../../shell/host.sh

: "${backups?}" # The name of the folder for all backups, in dataDir and in dataLogDir.

# A recovery writes this file into the folder in which it keeps a disk.
kept_mark=kept-by-recovery

# is_kept RUN: whether the backup of this run is a disk that a recovery has replaced. It can have writes that no server
# has any more, so only the operator deletes it. A recovery of 0.2.0 has written no mark, but only a recovery keeps
# zoo.cfg and the epoch files.
is_kept() {
  for sign in "$data/$backups/$1/$kept_mark" "$log/$backups/$1/$kept_mark" \
    "$data/$backups/$1/zoo.cfg" "$data/$backups/$1/version-2/currentEpoch"; do
    [ ! -e "$sign" ] || return 0
  done
  return 1
}
