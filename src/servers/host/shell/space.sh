# Reads the free space. free-space.ts parses these lines.

. ./output.sh

# space_of FOLDER
# Prints DEVICE FREE_KIB TOTAL_KIB FREE_INODES TYPE FOLDER. The folder need not exist yet.
space_of() {
  space_place=$1
  until [ -e "$space_place" ]; do space_place=$(dirname "$space_place"); done
  # shellcheck disable=SC2046 # Each field becomes one argument.
  set -- "$1" $(stat -f -c '%a %b %S %d %c %T' "$space_place")
  [ $# -ge 7 ] || return 0
  # Some file systems, such as Btrfs, have no fixed number of inodes, and report 0 of 0.
  printf '%s\n' "$(stat -L -c %d "$space_place") $(($2 * $4 / 1024)) $(($3 * $4 / 1024)) $(($6 == 0 ? 1000000 : $5)) $7 $1"
}

# say_backups FOLDER: prints whether Succession keeps backups in the folder.
say_backups() {
  [ ! -d "$1/succession-backup" ] || say backups "$1/succession-backup"
}
