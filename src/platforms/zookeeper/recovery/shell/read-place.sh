# Prints what earlier recoveries have left on a host, and its free space. Read-only.

. ../../shell/host.sh

# say_space KEY FOLDER: prints the number of the folder's file system, and its free KiB. The folder need not exist yet.
say_space() {
  existing=$2
  until [ -d "$existing" ]; do existing=$(dirname "$existing"); done
  say "$1" "$(stat -L -c %d "$existing") $(df -Pk "$existing/" | awk 'NR == 2 { print $4 }') $2"
}

show claimedBy "$data/succession.recovery"
show replacedBy "$data/succession.replacing"
say_space dataSpace "$data"
say_space logSpace "$log"
say_space dataFilesSpace "$data/version-2"
say_space logFilesSpace "$log/version-2"
for backup in "$data/succession-backup"/*; do
  case $backup in
    *.partial) ;;
    *) [ ! -d "$backup/version-2" ] || say backup "${backup##*/}" ;;
  esac
done
