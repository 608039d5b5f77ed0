# The last ExecStartPre of a Mesos master whose replica is empty. It fails until a quorum of the other masters runs, and
# systemd tries again. It needs no run, and deletes itself. After 5 minutes it lets Mesos start in any case.
#
# Argument: the server list.

. ../lib/mesos-quorum.sh

now=$(cut -d . -f 1 /proc/uptime)
[ -s "$0.since" ] || echo "$now" >"$0.since" || exit 0
if has_mesos_quorum "$1"; then
  # A master listens a moment before its replica votes.
  sleep 5
elif [ "$now" -lt $(($(cat "$0.since") + 300)) ]; then
  echo "Succession: this empty Mesos master waits for a quorum of the others. To end the wait, delete $0." >&2
  exit 1
fi
rm -f "$0" "$0.since"
exit 0
