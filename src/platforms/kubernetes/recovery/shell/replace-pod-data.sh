# Gives the claims of a held pod the new snapshots and logs and the new epoch, in a second pod. The next pod gets its zoo.cfg
# from the chart. Safe to repeat after a kill at any point.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/recovery/shell/new-data.sh

: "${server_id?}" # For myid. Some images write that file only into an empty folder.
: "${new_stamp?}" # RUN/STAGE.

require_claim
if [ "$(cat "$stamp_file" 2>/dev/null)" != "$new_stamp" ]; then
  write_file "$data/myid" "$(echo "$server_id" | encode)"
  replace_data
  write_file "$stamp_file" "$(echo "$new_stamp" | encode)"
fi
end_replacement
