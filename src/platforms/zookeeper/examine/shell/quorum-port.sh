# Opens the quorum port of a new member for a moment, so that the members can test their connections to it.
# ZooKeeper itself listens there only while it leads, and the new member can't lead yet.

. ../../../../servers/member/shell/host.sh
: "${quorum_port?}"
: "${election_port?}"
: "${listener?}" # The text of listener.sh.

# Returns when the listener has ended.
run_listener() {
  alive || exit 0
  java=$(readlink "/proc/$pid/exe")
  case $java in */java) ;; *) java=java ;; esac
  beside_server sh -c "$listener" sh "$java" "$quorum_port" </dev/null >/dev/null 2>&1
  exit 0
}

# Finds the listener by its Java option. Because of its backslashes, the pattern does not match itself.
end_listener() {
  # shellcheck disable=SC2016 # The inner shell expands it.
  beside_server sh -c 'for id in $(grep -lsE -e "$1" /proc/[0-9]*/cmdline | tr -dc "0-9\n"); do kill "$id"; done' \
    sh "-Dsuccession\.listener\.$quorum_port=yes" 2>/dev/null
  exit 0
}

# listens PATTERN
# Succeeds if a socket in the server's network listens (state 0A) at a matching ADDRESS:PORT, in hexadecimal.
listens() { cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | awk '$4 == "0A" { print $2 }' | grep -q "$1"; }
# The listener accepts connections to every address, so its address has only zeros.
has_quorum_port() { listens "$(printf '^00*:%04X$' "$quorum_port")"; }
has_election_port() { listens "$(printf ':%04X$' "$election_port")"; }

# Waits at most 10 s until both ports are open, and prints PORT=open for those that are. A server without
# data opens its election port after 1 to 2 s.
await_ports() {
  alive || exit 0
  n=0
  until { has_quorum_port && has_election_port; } || [ ! -d "/proc/$pid" ] || [ $n -ge 50 ]; do n=$((n + 1)); sleep 0.2; done
  ! has_quorum_port || say "$quorum_port" open
  ! has_election_port || say "$election_port" open
}
