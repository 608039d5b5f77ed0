# Prints what the next container of a server gets. Read-only. next-container.ts explains each key.

. ./next-container.sh

! is_unnamed "$data" || say unnamed "$data_in_container"
[ "$log" = "$data" ] || ! is_unnamed "$log" || say unnamed "$log_in_container"
if read_next_container; then
  say style "$image_style"
  say writesList "$writes_list"
  say listName "$list_name"
  say list "$next_list"
  say idName "$id_name"
  say id "$next_id"
  if [ ! -s "$configuration" ] || next_list_fits <"$configuration"; then say listFits yes; else say listFits no; fi
  say network "$("$container_program" container inspect -f '{{.HostConfig.NetworkMode}}' "$container_name" 2>/dev/null)"
fi
