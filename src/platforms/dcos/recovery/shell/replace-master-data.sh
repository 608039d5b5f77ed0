# Gives a stopped master the new snapshots and logs, and the new epoch. Exhibitor writes zoo.cfg and myid. Safe to repeat.
. ../../shell/lib/master.sh
. ../../../../servers/recovery/shell/new-data.sh
. ../../shell/lib/stop-units.sh
: "${new_stamp?}" # Marks a master that has all new files.

require_claim
if [ "$(cat "$stamp_file" 2>/dev/null)" != "$new_stamp" ]; then
  require_voters_down
  replace_data
  write_file "$stamp_file" "$(printf %s "$new_stamp" | encode)"
fi
end_replacement
