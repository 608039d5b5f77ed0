# For the exported script: waits until the leading Mesos master has registered this agent. A round asks the leader itself.

. ./inspect-agent.sh
. ../../../shell/lib/agent-entry.sh
: "${register_s?}" # How long the agent can take to register.

# Prints the time of this agent's active entry, or nothing. Only the leader answers with a list.
entry_time() {
  eval "set -- $wanted_masters"
  for master do
    entries=$(curl -s --connect-timeout 3 -m 60 "http://$master:5050/slaves?slave_id=$agent_id" | active_entries slaves) ||
      continue
    printf '%s\n' "$entries" | awk -v id="$agent_id" '$1 == id { print $2 }'
    return
  done
}

# is_new_entry TIME: whether the entry is of the agent's present process. Without an entry from before the
# upgrade, the clocks decide.
is_new_entry() {
  [ -n "$1" ] || return
  if [ -n "${former_entry-}" ]; then
    [ "$1" != "$former_entry" ]
  else
    awk -v entry="$1" -v start="$((started_at - clock_error_s))" 'BEGIN { exit entry + 0 < start + 0 }'
  fi
}

await_leader() {
  deadline=$(($(date +%s) + register_s))
  until is_new_entry "$(entry_time)"; do
    [ "$(date +%s)" -lt "$deadline" ] || return
    say progress 'waits until the leading Mesos master lists it as active'
    sleep 2
    link_name /var/lib/mesos/slave/meta/slaves/latest
    agent_id=$target
  done
}
