# Makes sure that the server in a container starts with the server list and the id that the run expects.

. ../../../../servers/actions/shell/files.sh
. ./next-container.sh

put_configuration() {
  text=$(write_copy 2>&1) || fail write "$text"
  say did "copied $path_in_container of the former container into the new one"
}

# A new container gets the zoo.cfg of the former one only if its variables have another server list. Otherwise its
# image writes the file, so that other changes of the variables take effect.
prepare_container() {
  [ -s "$configuration" ] && read_next_container || return 0
  read_id
  [ "$image_style" != confluent ] || [ "${next_id:-$id}" = "${id:-$next_id}" ] ||
    fail container-variables "the id $next_id from $id_name, and not $id"
  ! next_list_fits <"$configuration" || return 0
  [ "$writes_list" != each-start ] ||
    fail container-variables "another server list from $list_name: ${next_list:-none}. The member has $(comparable_list <"$configuration")"
  read_copy
  [ "$container_has_file" = yes ] || put_configuration
}

# Waits until the entry point has started the server, for about 30 s at most. Until then, zoo.cfg can be half written.
await_entry_point() {
  [ -n "$copy" ] || return 0
  wait_until=$(($(date +%s) + 30))
  while [ -d "/proc/$pid" ] && [ "$(date +%s)" -lt "$wait_until" ]; do
    for one in $(process_tree "$pid"); do
      ! grep -qsx java "/proc/$one/comm" || return 0
    done
    sleep 0.2
  done
}

# adopt_container FORMER_SETTINGS: the command of --while-stopped can have created another container, with other mounts.
# FORMER_SETTINGS is the name of a file in `data` with zoo.cfg from before this step, or empty.
adopt_container() {
  # The start creates a container that the command has removed.
  container_field '{{.Id}}' >/dev/null 2>&1 || return 0
  find_folders
  [ "$(on_host "$path_in_container")" != "$configuration" ] || return 0
  use_copy
  if [ "$container_has_file" = no ]; then
    (umask 022; decode "$zoo_cfg" >"$configuration")
    keep_copy 2>/dev/null
    # The variables lack the lines that this step has added.
    [ ! -f "$data/$1" ] || [ "$(encode <"$data/$1")" = "$zoo_cfg" ] || put_configuration
  fi
}
