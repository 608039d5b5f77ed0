# Functions that read and close the TCP connections of a server.

. ./host.sh

# sockets PID ARGUMENT...: runs `ss` in the network of the process. A container can have its own network.
sockets() {
  network_pid=$1
  shift
  # shellcheck disable=SC3013 # The shells of all supported hosts have -ef.
  if [ "/proc/$network_pid/ns/net" -ef /proc/self/ns/net ]; then
    ss "$@"
  else
    nsenter -t "$network_pid" -n ss "$@"
  fi
}

# received_bytes PID: prints how many bytes the process has received from the leader. That is its connection
# that has received most. Prints nothing if `ss` is missing, or too old to count bytes.
received_bytes() {
  sockets "$1" -tinp 2>/dev/null | awk -v name="pid=$1," '
    /^[A-Z]/ { own = index($0, name); next }
    own && match($0, /bytes_received:[0-9]+/) {
      n = substr($0, RSTART + 15, RLENGTH - 15) + 0
      if (n > most) most = n
    }
    END { if (most) printf "%.0f", most }'
}

# is_copying PID: whether the process receives a snapshot right now. Takes 2 s. Election messages have a few
# hundred bytes, so 100 kB in that time can only be data.
is_copying() {
  before=$(received_bytes "$1")
  sleep 2
  after=$(received_bytes "$1")
  [ "$((${after:-0} - ${before:-0}))" -ge 100000 ]
}

# leader_connection PID SCOPE QUORUM_PORT ELECTION_PORT: prints
# - the server's own end of its connection to the quorum port of a leader,
# - nothing while the server searches for a leader,
# - `unknown` before the search begins. A server opens its client port, reads its data, opens its election
#   port, and then searches (seen on 3.8.0).
# With the SCOPE `process`, only connections of PID count. With `network`, those of all processes in its
# network count. In /proc/net/tcp, the state 0A means listening, and 01 means established.
leader_connection() {
  {
    [ "$2" = network ] || ls -l "/proc/$1/fd"
    cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6"
  } 2>/dev/null |
    awk -v scope="$2" -v quorum="$(printf ':%04X$' "$3")" -v election="$(printf ':%04X$' "$4")" '
      $NF ~ /^socket:/ { sockets[$NF] = 1; next }
      $4 == "0A" && $2 ~ election { searches = 1 }
      (scope == "network" || ("socket:[" $10 "]") in sockets) && $4 == "01" && $3 ~ quorum { own = $2 }
      END { print own || searches ? own : "unknown" }'
}

# find_connections PORT...: whether the server has accepted connections at these ports. Sets `connections` to
# a filter for `ss` that selects them. The filter names the server's own addresses, because another server on
# this machine can have the same port at another address.
find_connections() {
  alive || return 1
  at_ports=
  for accepting_port do
    at_ports="${at_ports:+$at_ports or }sport = :$accepting_port"
  done
  own_ends=$(sockets "$pid" -tnp state established "( $at_ports )" 2>/dev/null |
    awk -v name="pid=$pid," 'index($0, name) && !listed[$3]++ { printf "%ssrc %s", (n++ ? " or " : ""), $3 }')
  connections="( $at_ports ) and ( $own_ends )"
  [ -n "$own_ends" ]
}

# Lets the kernel close the connections that `find_connections` has found. Nothing happens without root, or
# without `ss --kill` (Linux 4.5, CONFIG_INET_DIAG_DESTROY).
close_connections() {
  count=$(sockets "$pid" --kill -tn state established "$connections" 2>/dev/null | grep -c ':[0-9]')
  [ "$count" = 0 ] || say did "closed connections of followers and clients: $count"
}

# close_at_end PORT...: closes the connections at these ports as soon as the server begins to end, so that
# its followers and clients move on at once. Waits for that in the background, no longer than this script.
#
# After SIGTERM, a Java process first freezes, and then waits 300 ms for its threads that read from sockets
# (HotSpot, VM_Exit::wait_for_threads_in_native_to_block). Its connections stay open meanwhile. SIGKILL would
# avoid the wait, but systemd would report a failed unit and run its OnFailure. So the service manager stops
# the server as usual.
#
# Java starts a thread "SIGTERM handler" when it receives the signal. From then on the process ends, whatever
# its service manager does. If Java does not name its threads, nothing is closed.
close_at_end() {
  find_connections "$@" || return 0
  (
    until grep -qsxF 'SIGTERM handler' "/proc/$pid/task/"*/comm; do
      [ -d "/proc/$pid" ] && [ -d "/proc/$$" ] || exit 0
      sleep 0.01
    done
    close_connections
  ) 2>/dev/null </dev/null 9<&- &
}
