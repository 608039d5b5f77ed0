# Lists the snapshots and transaction logs of a server, and the free space beside them. Changes nothing.
# Prints `file=DISK BYTES NAME` and `free=DISK KIB FOLDER`. DISK is the number of the file system.

. ../../shell/host.sh

# list FOLDER PREFIX
list() {
  # With the slash, find follows a version-2 that is a link to another disk.
  files=$(find "$1/version-2/" -maxdepth 1 -type f -name "$2.*" -exec stat -c '%s %n' {} + 2>&1) ||
    fail files "$files"
  disk=$(stat -c %d "$1")
  [ -z "$files" ] || printf '%s\n' "$files" | sed "s|^|file=$disk |; s| /.*/| |"
  say free "$disk $(df -Pk "$1" | awk 'NR == 2 { print $4 }') $1"
}

list "$data" snapshot
list "$log" log
