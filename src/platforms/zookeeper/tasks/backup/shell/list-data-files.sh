# Lists the snapshots and transaction logs of a server, and the free space beside them. Changes nothing.
# Prints `file=DISK BYTES NAME` and the free space. DISK is the number of the file system. Also prints the
# catalogue of the earlier copies.

. ../../../../../servers/member/shell/host.sh
. ../../../../../servers/storage/copies/shell/catalogue.sh
. ../../../../../servers/host/shell/space.sh

# list FOLDER PREFIX
list() {
  files=$(find -L "$1/version-2/" -maxdepth 1 -type f -name "$2.*" -exec stat -L -c '%s %n' {} + 2>&1) ||
    fail files "$files"
  disk=$(stat -L -c %d "$1")
  [ -z "$files" ] || printf '%s\n' "$files" | sed "s|^|file=$disk |; s| /.*/| |"
  say free "$(space_of "$1")"
}

list "$data" snapshot
list "$log" log
say_copies sizes
