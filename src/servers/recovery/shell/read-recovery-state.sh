# Prints what earlier recoveries have left on a host, and its free space. Read-only.

. ../../member/shell/host.sh
. ../../host/shell/space.sh

show claimedBy "$data/succession.recovery"
show replacedBy "$data/succession.replacing"
say dataSpace "$(space_of "$data")"
say logSpace "$(space_of "$log")"
say dataFilesSpace "$(space_of "$data/version-2")"
say logFilesSpace "$(space_of "$log/version-2")"
say_backups "$data"
