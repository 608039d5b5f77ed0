# The end of the action `reboot`: makes sure that the server runs, and writes the stamp. Safe to repeat.

. ./service.sh
. ../../../servers/actions/reboot/shell/disk-marks.sh

: "${stamp?}" # Names the run and the stage.

if lacks_disk; then
  # An empty server must not vote. And a running one would keep writing below the disk that the operator mounts.
  ! alive || stop_server
  fail not-mounted "$missing_folder"
fi
remove_marks
write_file "$stamp_file" "$(printf %s "$stamp" | encode)"
if alive; then say did "the boot has started the server, process $pid"; else start_server; fi
await_entry_point
rm -f "$kept_configuration"
