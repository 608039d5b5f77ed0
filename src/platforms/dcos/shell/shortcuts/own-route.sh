# A route that makes a lost machine unreachable from this host, so that a connection to it fails at once.
#
# A transient unit holds the route, and deletes it when it ends. So the route also goes if Succession is killed.

. ../../../../servers/host/shell/output.sh
: "${lost?}" # The IPv4 address of the lost machine.

# The metric tells our route from one of the operator.
route="unreachable $lost/32 metric 4242"
# Not succession-*: an action would wait for such a unit to end.
route_unit=unreachable-by-succession-$lost.service

routes_to_lost() {
  ip -4 route show exact "$lost/32" 2>&1
}

# Fails if our route is still there afterwards.
remove_route() {
  systemctl stop "$route_unit" >/dev/null 2>&1
  systemctl reset-failed "$route_unit" >/dev/null 2>&1
  # shellcheck disable=SC2086 # Splits the route.
  output=$(ip route del $route 2>&1)
  case $(routes_to_lost) in *'metric 4242'*) fail "can't delete the route" "$output" ;; esac
}
