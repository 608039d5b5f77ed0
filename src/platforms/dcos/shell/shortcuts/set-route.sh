# Sets the route of own-route.sh for at most 3 minutes. Safe to repeat.

. ./own-route.sh
. ../../../../servers/host/shell/ports.sh

remove_route
routes=$(routes_to_lost) || fail ip "$routes"
[ -z "$routes" ] || fail 'it has a route for that address already' "$routes"
state=$(port_state "$lost" 3888)
[ "$state" = silent ] || fail "port 3888 of that address is $state"

# systemd sends TERM to each process of the unit, so the deletion ignores it.
hold="trap 'trap \"\" TERM; ip route del $route' EXIT; trap exit TERM; ip route add $route && { sleep 180 & wait; }"
output=$(systemd-run --unit="$route_unit" /bin/sh -c "$hold" 2>&1 </dev/null) || fail systemd-run "$output"
for _ in 1 2 3 4 5 6 7 8 9 10; do
  [ -z "$(routes_to_lost)" ] || exit 0
  sleep 0.3
done
remove_route
fail "$route_unit has not set the route"
