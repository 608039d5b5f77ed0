# Writes the standard input as one file of a backup, on the new machine of a member. Safe to repeat.

. ../../../../../servers/change/shell/files.sh
. ../../../../../servers/disk/shell/backups.sh

: "${run?}"  # The name of the run.
: "${file_name?}" # A snapshot or log. Empty: all files have arrived, so the backup gets its name.

make_folder "$data" "$data_owner"
make_folder "$log" "$log_owner"
umask 077
text=$(mkdir -p "$data/$backups/$run.partial/version-2" "$log/$backups/$run.partial/version-2" 2>&1) || fail write "$text"
if [ -n "$file_name" ]; then
  case $file_name in
    log.*) place=$log ;;
    *) place=$data ;;
  esac
  text=$({ cat >"$place/$backups/$run.partial/version-2/$file_name"; } 2>&1) || fail write "$text"
  exit 0
fi
sync
for place in "$log/$backups" "$data/$backups"; do
  [ ! -d "$place/$run.partial" ] ||
    text=$(rm -rf "${place:?}/${run:?}" 2>&1 && mv -T "$place/$run.partial" "$place/$run" 2>&1) || fail write "$text"
done
