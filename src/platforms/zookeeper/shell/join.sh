# The action `join`: starts a server that a reconfiguration will add to the running ensemble.
# Standard input: see `read_new_files`.

. ./service.sh
. ./data.sh

: "${leftovers?}" # What happens to data of another install: refuse, wipe or keep.

read_new_files
[ "$leftovers" = keep ] || prepare_disk "$leftovers"

# A running server keeps its server list up to date by itself. A stopped one would start with its last list.
# If that list lacks the server, it ends at once with "My id ... not in the peer list" (seen on 3.8.0).
if ! alive; then
  remove_former_lists
  write_configuration
fi
enable_server
alive || start_server
