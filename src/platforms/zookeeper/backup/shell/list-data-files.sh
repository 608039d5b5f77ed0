# Lists the snapshots and transaction logs of a server, and the free space beside them. Changes nothing.
# Prints `file=DISK BYTES NAME` and `free=DISK KIB FOLDER`. DISK is the number of the file system. For each earlier
# backup, it prints `earlier=DISK BYTES RUN` with the space that its deletion would free.

. ../../shell/host.sh
: "${backups?}" # The name of the folder for all backups, in dataDir and in dataLogDir.

# list FOLDER PREFIX
list() {
  # With the slash, find follows a version-2 that is a link to another disk.
  files=$(find "$1/version-2/" -maxdepth 1 -type f -name "$2.*" -exec stat -c '%s %n' {} + 2>&1) ||
    fail files "$files"
  disk=$(stat -c %d "$1")
  [ -z "$files" ] || printf '%s\n' "$files" | sed "s|^|file=$disk |; s| /.*/| |"
  say free "$disk $(df -Pk "$1" | awk 'NR == 2 { print $4 }') $1"
}

# list_backups FOLDER: a file with a second name, as a recovery can leave it, frees no space.
list_backups() {
  for backup in "$1/$backups"/*; do
    [ -d "$backup" ] || continue
    bytes=$(find "$backup" -type f -links 1 -exec stat -c %s {} + 2>/dev/null |
      awk '{ sum += $1 } END { printf "%.0f", sum }')
    say earlier "$(stat -c %d "$backup") $bytes ${backup##*/}"
  done
}

list "$data" snapshot
list "$log" log
list_backups "$data"
[ "$log" = "$data" ] || list_backups "$log"
