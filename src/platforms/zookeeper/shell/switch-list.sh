# The action `switch-list`: writes a server list, and restarts or starts the server with it.
# Standard input: see `read_new_files`.

. ./service.sh

read_new_files

# A standalone server needs no myid, and ignores one. It gets the file first: with a server list but without
# myid, it would not start after a reboot.
if [ ! -e "$data/myid" ]; then
  alive
  write_server_file "$data/myid" "$myid"
fi

write_configuration
enable_server
stop_for_restart
await_successor
start_server
