# The gate of a run, for a person. `check` takes one word for each host of the stage: see `HostWord` in hand-steps.ts.

. ./hand-basics.sh
: "${CONDITIONS?}" # The names of the functions that must all pass.
: "${ELECTED?}"    # The metrics of a Mesos master: it is elected,
: "${REGISTRY?}"   # it has read its registry,
: "${RECOVERED?}"  # and its replica votes.

# those PATTERN: the hosts with such a word.
those() { echo "$state" | sed -rn "s/ ($1)\$//p"; }
count() { those "$1" | grep -c .; }
with() { echo "$mesos" | sed -rn "s, $1:1(\.0*)?\$,,p"; }
zxid() { zk "$1" srvr | sed -n 's/^Zxid: //p' | grep .; }

# Status 7 of curl is a refused connection, and 28 is silence.
zk_roles() {
  for m in $(those '(old|new|down|off).*'); do
    case $(zk "$m" srvr; echo "=$?") in
      *'Mode: follower'*) is=serves w=$serving ;; *Mode:*) is=leads w=$serving leader="${leader:+$leader }$m" ;;
      *'not currently'*) is='has no quorum' w='.*-waits' ;; '=7') is='is down' w='down|off.*' ;; *) is='does not answer' w='off.*' ;;
    esac
    those "$w" | grep -qxF "$m" || no "ZooKeeper on $m $is, against the plan. See journalctl -u dcos-exhibitor there" || return
  done
}

# The request is that for a session, which a quorum must write. It needs no ACL, and the session ends after 4 s.
# Followers show the epoch of a new leader only after a write.
zk_in_sync() {
  [ "$(count "$serving")" -gt 0 ] || return 0
  for m in $(those any); do zk "$m" srvr | grep -q 'Mode: leader' && leader="${leader:+$leader }$m"; done
  [ "$(echo "$leader" | wc -w)" = 1 ] || no "ZooKeeper needs one leader, and has: ${leader:-none}" || return
  n=$(zk "$leader" mntr | awk '/state.standalone/ { print 1 } /zk_synced_followers/ { print $2 + 1 }')
  [ "${n:-0}" -ge "$(count "$serving")" ] && [ "$n" -le "$(count "$running")" ] || no "$leader counts ${n:-no} servers in sync" || return
  zk "$leader" srvr | grep -qE '^Outstanding: ([0-9]{1,2}|100)$' || no "$leader has many open requests" || return
  [ "$(printf '\0\0\0\54%44s' '' | tr ' ' '\0' | curl -sN -m 2 --noproxy '*' "telnet://$leader:2181" | wc -c)" -gt 8 ] &&
    z=$(zxid "$leader") || no "ZooKeeper on $leader confirms no write" || return
  for m in $(those "$serving"); do
    y=$(zxid "$m") && [ $((y >= z && y >> 32 == z >> 32)) = 1 ] || no "the zxid of $m does not match that of $leader" || return
  done
}

# ZooKeeper 3.4 does not report its list, and reports its id only while it serves.
zk_lists() {
  for m in $(those '(old|new).*'); do
    list=$OLD; those 'new.*' | grep -qxF "$m" && list=$NEW; has_list "$m" "$list" || return
    those '.*-waits' | grep -qxF "$m" || [ "$list" = "1:$m" ] ||
      echo ",$list," | grep -qF ",$(zk "$m" conf | sed -n 's/^serverId=//p'):$m," || no "$m does not report its id of $list" || return
  done
}

# Without an overlay network, no master has that log.
mesos_logs() {
  for m in $(those 'old|new'); do
    echo "$mesos" | grep -q "^$m $RECOVERED:" || no "Mesos on $m does not answer. See journalctl -u dcos-mesos-master there" || return
    for log in "$RECOVERED" $(echo "$mesos" | grep -o 'overlay/.*log/recovered' | sort -u); do
      with "$log" | grep -qxF "$m" || no "the replica of Mesos on $m can't vote: $log is not 1" || return; done
  done
}

mesos_leader() {
  m=$(with "$ELECTED"); [ "$(count 'old|new')" -gt 0 ] || return 0
  [ "$(echo "$m" | wc -w)" = 1 ] || no "Mesos needs one leader, and has: ${m:-none}" || return
  echo "$mesos" | grep -q "^$m $REGISTRY:" || no "Mesos on $m leads without its registry. If that lasts, run there: sudo systemctl restart dcos-mesos-master"
}

# Only if Mesos must run on all hosts that run. Mesos 1.2 has no metric for this, and strict security hides the znodes.
mesos_replicas() {
  [ -n "$leader" ] && [ "$(count '.*-.*|any')" = 0 ] || return 0
  n=$(echo "$mesos" | sed -n 's,.* registrar/log/ensemble_size:\([0-9]*\).*,\1,p' | sort -u)
  [ -n "$n${TOKEN:-}" ] || n=$(exhibitor "$leader" 'explorer/node?key=/mesos/log_replicas' | grep -o 'log_replicas/[0-9]' | wc -l)
  [ -z "$n" ] || [ "$n" = "$(count 'old|new')" ] || no "Mesos has $n replicas, not $(count 'old|new')"
}

# Prints ZooKeeper's epoch if all conditions hold, and otherwise the first one that does not.
look() (
  [ -n "${STAGE:-}" ] && [ "$(hosts | wc -l)" = $# ] || no 'this check is not for the stage of this shell' || return
  state=$(for m in $(hosts); do echo "$m $1"; shift; done) serving='(old|new)(-zk)?' running='(old|new).*|any' leader='' z=0
  mesos=$(for m in $(those "$running"); do metrics 5050 "$m"; done)
  for condition in $CONDITIONS; do $condition || return; done; echo "epoch $((z >> 32))"
)
twice() (s=$1; shift; a=$(look "$@") || no "$a" || return; sleep "$s"; b=$(look "$@"); [ "$a" = "$b" ] || no "changed after $a: $b")
check() { retry look "$@"; }

# steady SECONDS WORD...: the check passes twice, without an election in between.
steady() { retry twice "$@"; }
leads() { zk "$1" srvr | grep -qE 'Mode: (leader|standalone)'; ended $? "$1 does not lead ZooKeeper"; }
