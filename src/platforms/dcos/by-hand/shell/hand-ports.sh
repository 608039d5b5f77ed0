# The ports between the agents and the new masters. A new master often leads Mesos before any agent is updated.

. ./hand-basics.sh

# connects HOST PORT [ALSO]: ALSO is another message of curl that passes. Its status is the same for a refused
# connection and for "No route to host", which is how firewalld rejects.
connects() {
  echo ruok | LC_ALL=C curl -sv -m 5 --noproxy '*' "telnet://$1:$2" 2>&1 |
    grep -aqE "Connected to|Established connection${3:+|$3}" ||
    refuse "STOP: this host can't connect to port $2 of $1. If that host runs, open the port in each firewall"
}

# reaches_masters HOST...: nothing listens there yet, so a firewall that refuses connections shows only later.
reaches_masters() (
  for host; do
    connects "$host" 2181 'Connection refused' && connects "$host" 5050 'Connection refused' || return
  done
  echo OK
)

reaches_agents() (
  hosts=$(echo "${AGENTS:-}" | grep -oE '[^, ]+') ||
    refuse 'STOP: first type AGENTS=ADDRESS,ADDRESS with one active agent of each subnet' || return
  for host in $hosts; do
    connects "$host" 5051 || return
  done
  echo OK
)

# After a stage, its new masters listen.
reaches_joined() (
  for host in $(hosts_of "$NEW" | grep -vxF "$(hosts_of "$OLD")"); do
    connects "$host" 2181 && connects "$host" 5050 || return
  done
)
