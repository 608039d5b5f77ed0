# Where backups and kept disks are. The caller sets `data` and `log` to dataDir and dataLogDir.
# shellcheck disable=SC2034,SC2154 # Other files use and set these variables.

: "${backups?}" # The name of the folder for all backups, in dataDir and in dataLogDir.

# The folder of each kept disk has this file. With this name, 0.3.0 does not delete such a folder either.
kept_mark=kept-by-recovery
# The operator has given up this kept disk. The file names the last transaction of its other history.
given_up_mark=given-up

# is_kept NAME: whether this backup is a kept disk. It can have writes that no server has any more, so only the
# operator deletes it. A recovery of 0.2.0 has written no mark, but the backup of a run has no zoo.cfg and no epoch.
is_kept() {
  for sign in "$data/$backups/$1/$kept_mark" "$log/$backups/$1/$kept_mark" \
    "$data/$backups/$1/zoo.cfg" "$data/$backups/$1/version-2/currentEpoch"; do
    [ ! -e "$sign" ] || return 0
  done
  return 1
}
