# Prints how far the seed on this host has copied the data. Read-only.
#
# A learner writes the snapshot to its disk only after the transfer (Learner.syncWithLeader). So the disk
# shows no progress, and the script counts the bytes that the process has received.

. ../../../servers/member/shell/host.sh
. ../../../servers/member/shell/server-log.sh
. ../../../servers/member/shell/connections.sh
. ../../../servers/member/shell/second-server.sh

: "${quorum_port?}"   # Of the member that the seed copies from.
: "${election_port?}" # Of the seed.

if [ -n "$(second_stamp)" ]; then
  if second_alive; then say running yes; else say running no; fi
  pid=$second_pid
  # The member on this host has a connection to the leader too, which must not count.
  say connection "$(leader_connection "$pid" process "$quorum_port" "$election_port")"
  say epoch "$(second_epoch)"
  # shellcheck disable=SC2094 # `log_end` only prints the name of the file.
  say log "$(log_end "$second/server.log" <"$second/server.log")"
else
  if alive; then say running yes; else say running no; fi
  # With this setting, an observer copies the data from that port of a follower.
  source_port=$(sed -n 's/^[[:space:]]*observerMasterPort[[:space:]]*=[[:space:]]*\([1-9][0-9]*\).*/\1/p' "$configuration" 2>/dev/null | tail -n 1)
  say connection "$(leader_connection "$pid" network "${source_port:-$quorum_port}" "$election_port")"
  say epoch ''
  say log "$(server_log)"
fi
say received "$(received_bytes "$pid")"
