# The action `install`: starts a new or rebuilt member with its id and the new server list. If a seed of this
# stage has stamped the disk, its data stay.
# Standard input: see `read_new_files`.

. ./service.sh
. ./data.sh

: "${leftovers?}" # What happens to data of another install: refuse, wipe or keep.

read_new_files
[ "$leftovers" = keep ] || prepare_disk "$leftovers"

# A seed stops before its files change. If the script were killed while the seed 200 runs with a myid of 4,
# the run could not tell which server runs there. `serverListCommand` can have changed myid already; then
# the seed is recorded as outdated.
if alive; then
  if [ "$(cat "$data/myid" 2>/dev/null)" != "$(decode "$myid")" ] ||
    [ "$(cat "$outdated_file" 2>/dev/null)" = "$(process_name "$pid")" ]; then
    stop_server
  fi
fi
write_configuration

# Kept data get the stamp after the files. The run knows no state in which a disk has the stamp of this
# stage, but the id and the server list from before it.
[ "$leftovers" != keep ] || write_file "$stamp_file" "$stamp"

enable_server
[ "$changed" = no ] || stop_server
alive || start_server
