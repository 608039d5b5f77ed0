# Tries ports of another host for a server that runs in a container on this host. The container can resolve
# a name differently from its host, so the container resolves the name, and the host connects. Read-only.

. ./ports.sh
: "${container_program?}" # docker or podman.
: "${container_name?}"
: "${target?}"            # The name of the other host.
: "${target_ports?}"      # Its ports, as a list.

found=$("$container_program" exec "$container_name" getent ahosts "$target" 2>/dev/null </dev/null)
status=$?
# getent ends with status 2 if the name has no address. After any other failure, for example because the
# container is stopped, the host resolves the name itself.
say names "$status"
if [ "$status" = 0 ]; then target=${found%%[[:space:]]*}; fi
eval "set -- $target_ports"
[ "$status" = 2 ] || say_ports "$target" "$@"
