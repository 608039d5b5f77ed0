# The step of a rollback for a process that has never had the key: writes the former zoo.cfg, and does not restart the server.
# Standard input: see `read_new_files`.

. ../../../../servers/actions/shell/files.sh

: "${process?}" # The name of that process.

read_new_files
keep_time=yes
alive
write_server_file "$configuration" "$zoo_cfg"
# Without the stamp, the run takes this step again, and then finds the new process.
if alive && [ "$(process_name "$pid")" = "$process" ]; then
  write_file "$stamp_file" "$stamp"
  say did 'left the server running: it has never had the key'
fi
