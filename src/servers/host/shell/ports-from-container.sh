# Tries ports of another host for a server that runs in a container on this host. The container can resolve
# a name differently from its host, so the container resolves the name, and the host connects. Read-only.

. ./ports.sh
: "${container_program?}" # docker or podman.
: "${container_name?}"
: "${target?}"            # The name of the other host.
: "${target_ports?}"      # Its ports, as a list.

found=$(address_in "$container_program" "$container_name" "$target")
status=$?
# After a failure other than 2, for example because the container is stopped, the host resolves the name itself.
say names "$status"
if [ "$status" = 0 ]; then target=$found; fi
eval "set -- $target_ports"
[ "$status" = 2 ] || say_ports "$target" "$@"
