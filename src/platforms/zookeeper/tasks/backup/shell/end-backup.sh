# Gives its name to a backup whose files have all arrived on the new machine of a member. Safe to repeat.

. ../../../../../servers/actions/shell/files.sh
. ../../../../../servers/storage/copies/shell/backups.sh

: "${run?}" # The name of the run.

sync
for place in "$log/$backups" "$data/$backups"; do
  [ ! -d "$place/$run.partial" ] ||
    text=$(rm -rf "${place:?}/${run:?}" 2>&1 && mv -T "$place/$run.partial" "$place/$run" 2>&1) || fail write "$text"
done
