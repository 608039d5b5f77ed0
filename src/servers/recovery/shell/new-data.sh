# Functions that give a stopped server the new snapshots and logs, and the new epoch. Safe to repeat after a kill at any point.

. ./claim.sh
. ../../storage/retention/shell/keep-or-delete.sh

: "${epoch?}"     # The number for currentEpoch and acceptedEpoch.
: "${added_log?}" # NAME BASE64 of one more log, or empty.

# move_files FROM TO PATTERN
move_files() {
  [ "$(id -u)" != 0 ] || text=$(find "$1" -type f -name "$3" -exec chown --reference="$2/" {} + 2>&1) ||
    fail write "$text"
  text=$(find "$1" -type f -name "$3" -exec mv -f -t "$2/" {} + 2>&1 && sync "$2/" 2>&1) || fail write "$text"
}

replace_data() {
  [ -e "$new_snapshots/complete" ] || fail no-copy "$new_snapshots"
  write_file "$replacing_file" "$(echo "$run" | encode)"
  # A repeated script must not delete the new files that it has moved already.
  if [ ! -e "$new_snapshots/emptied" ]; then
    # Files that this run has not kept and compared, such as a half-replaced disk, must not count as its backup.
    if [ -d "$(kept_place "$data" "$run")" ]; then empty_disk '' "$run"; else empty_disk ''; fi
    text=$(touch "$new_snapshots/emptied" 2>&1 && sync "$new_snapshots" 2>&1) || fail write "$text"
  fi
  make_folder "$data/version-2" "$data_owner"
  make_folder "$log/version-2" "$log_owner"
  move_files "$new_snapshots" "$data/version-2" 'snapshot.*'
  move_files "$new_logs" "$log/version-2" 'log.*'
  [ -z "$added_log" ] || write_file "$log/version-2/${added_log% *}" "${added_log#* }"
  for epoch_file in acceptedEpoch currentEpoch; do
    write_file "$data/version-2/$epoch_file" "$(printf %s "$epoch" | encode)"
  done
  say did "has the new data, with epoch $epoch"
}

# Call it when the disk has the stamp of the run.
end_replacement() {
  text=$(rm -f "$replacing_file" 2>&1) || fail write "$text"
  remove_new_files
}
