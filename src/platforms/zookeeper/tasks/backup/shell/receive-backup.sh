# Writes the standard input as one file of a backup, on the new machine of a member. Safe to repeat.

. ../../../../../servers/actions/shell/files.sh
. ../../../../../servers/storage/copies/shell/backups.sh
. ../../../../../servers/recovery/shell/store-bytes.sh

: "${run?}"  # The name of the run.
: "${file_name?}" # A snapshot or log.

make_folder "$data" "$data_owner"
make_folder "$log" "$log_owner"
umask 077
text=$(mkdir -p "$data/$backups/$run.partial/version-2" "$log/$backups/$run.partial/version-2" 2>&1) || fail write "$text"
case $file_name in
  log.*) place=$log ;;
  *) place=$data ;;
esac
store_bytes "$place/$backups/$run.partial/version-2/$file_name" cat
