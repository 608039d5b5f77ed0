# Prints what earlier recoveries have left on a host, and its free space. Read-only.

. ../../shell/host.sh

# say_space KEY FOLDER: prints the number of the folder's file system, its free KiB, and whether version-2 is on
# another file system. The folder need not exist yet.
say_space() {
  existing=$2
  until [ -d "$existing" ]; do existing=$(dirname "$existing"); done
  device=$(stat -L -c %d "$existing")
  is_apart=no
  [ ! -d "$2/version-2" ] || [ "$(stat -L -c %d "$2/version-2")" = "$device" ] || is_apart=yes
  say "$1" "$device $(df -Pk "$existing" | awk 'NR == 2 { print $4 }') $is_apart $2"
}

show claimedBy "$data/succession.recovery"
show replacedBy "$data/succession.replacing"
say_space dataSpace "$data"
say_space logSpace "$log"
for backup in "$data/succession-backup"/*; do
  case $backup in
    *.partial) ;;
    *) [ ! -d "$backup/version-2" ] || say backup "${backup##*/}" ;;
  esac
done
