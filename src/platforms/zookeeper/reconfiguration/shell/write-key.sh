# Writes a zoo.cfg with reconfigEnabled=true, and does not restart the server.
# Standard input: see `read_new_files`.

. ../../../../servers/actions/shell/files.sh

: "${save_as?}" # The file in `data` that keeps the present zoo.cfg for a rollback.

read_new_files
alive
if [ ! -e "$data/$save_as" ]; then
  save_configuration_once "$save_as"
  # This process has never had the key, so a rollback need not restart it.
  [ -z "${pid-}" ] || write_file "$data/$save_as.process" "$(process_name "$pid" | encode)"
fi
# The server list stays the same: see write-list.sh.
keep_time=yes
write_server_file "$configuration" "$zoo_cfg"
