# The action `seed`: starts a new member as an observer that no other server lists, to copy the data.
# Standard input: see `read_new_files`.

. ./service.sh
. ./data.sh

: "${leftovers?}" # What happens to data of another install: refuse or wipe.

read_new_files
prepare_disk "$leftovers"
write_configuration
enable_server

# A seed of an earlier attempt has served no data yet. It restarts, because the operator can have corrected
# its files or its host. Only a seed that is copying with the right files continues.
if alive; then
  if ! is_copying "$pid" || [ "$changed" = yes ]; then
    stop_server
  fi
fi
alive || start_server
