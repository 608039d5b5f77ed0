# Lists the snapshots and transaction logs of a server, and the free space beside them. Changes nothing.
# Prints `file=DISK BYTES NAME` and the free space. DISK is the number of the file system. For each earlier
# backup of a run, it prints `earlier=DISK BYTES RUN` with the space that its deletion would free.

. ../../../../../servers/member/shell/host.sh
. ../../../../../servers/storage/copies/shell/backups.sh
. ../../../../../servers/host/shell/space.sh

# list FOLDER PREFIX
list() {
  files=$(find -L "$1/version-2/" -maxdepth 1 -type f -name "$2.*" -exec stat -L -c '%s %n' {} + 2>&1) ||
    fail files "$files"
  disk=$(stat -L -c %d "$1")
  [ -z "$files" ] || printf '%s\n' "$files" | sed "s|^|file=$disk |; s| /.*/| |"
  say free "$(space_of "$1")"
}

# list_backups FOLDER: a file with a second name frees no space.
list_backups() {
  for backup in "$1/$backups"/*; do
    if [ ! -d "$backup" ] || is_kept "${backup##*/}"; then continue; fi
    bytes=$(find "$backup" -type f -links 1 -exec stat -c %s {} + 2>/dev/null |
      awk '{ sum += $1 } END { printf "%.0f", sum }')
    say earlier "$(stat -c %d "$backup") $bytes ${backup##*/}"
  done
}

list "$data" snapshot
list "$log" log
list_backups "$data"
[ "$log" = "$data" ] || list_backups "$log"
