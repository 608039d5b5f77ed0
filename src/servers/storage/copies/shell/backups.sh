# Where backups and kept disks are. The caller sets `data` and `log` to dataDir and dataLogDir.
# shellcheck disable=SC2034,SC2154 # Other files use and set these variables.

: "${backups?}" # The name of the folder for all backups, in dataDir and in dataLogDir.

# The folder of each kept disk has this file. With this name, 0.3.0 does not delete such a folder either.
kept_mark=kept-by-recovery
# The operator has given up this kept disk. The file names the last transaction of its other history.
given_up_mark=given-up

# kept_place FOLDER NAME: prints where the version-2 of FOLDER is kept: beside it, unless the caller sets `kept_root`.
kept_place() {
  if [ -z "${kept_root-}" ]; then printf %s "$1/$backups/$2"; else printf %s "$kept_root/$2/${1##*/}"; fi
}

# is_kept NAME: whether this backup is a kept disk. It can have writes that no server has any more, so only the
# operator deletes it. A recovery of 0.2.0 has written no mark, but the backup of a run has no zoo.cfg and no epoch.
is_kept() {
  set -- "$(kept_place "$data" "$1")" "$(kept_place "$log" "$1")"
  for sign in "$1/$kept_mark" "$2/$kept_mark" "$1/zoo.cfg" "$1/version-2/currentEpoch"; do
    [ ! -e "$sign" ] || return 0
  done
  return 1
}
