# Gives a stopped server the new snapshots and logs, the new epoch and the new server list. Its myid keeps the mark,
# so it can't start before all servers are ready. Safe to repeat after a kill at any point.
# Standard input: see `read_new_files`.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/actions/shell/files.sh
. ../../../../servers/recovery/shell/claim.sh
. ../../../../servers/recovery/shell/new-data.sh

replace_configuration() {
  for file in "$configuration" ${dynamic:+"$dynamic"}; do
    make_folder "$(dirname "$file")" "$configuration_folder_owner"
  done
  write_new_files
  # With reconfigEnabled=true, a server would take a former list with a version from these files.
  for file in "$configuration".dynamic.*; do
    [ "$file" = "$dynamic" ] || text=$(rm -f "$file" 2>&1) || fail write "$text"
  done
}

read_new_files
require_claim
if ! has_stamp; then
  require_stopped
  myid=$(printf '%s\n' "$(decode "$myid")$mark" | encode)
  write_file "$data/myid" "$myid"
  replace_data
  replace_configuration
  write_file "$stamp_file" "$stamp"
fi
end_replacement
