# Lets the services of this master start although other masters do not serve yet. The caller has seen its ZooKeeper
# serve. Safe to repeat.
#
# It writes the mark of gate-mark.sh earlier than `bootstrap` would, and then prints `opened`.

. ../lib/master.sh
. ../lib/gate-mark.sh
. ../../../../servers/host/shell/attributes.sh
: "${list?}" # The planned server list, as `1:10.0.0.1,2:10.0.0.2`.

mesos_state() {
  unit_property SubState dcos-mesos-master.service
}

[ "$(mesos_state)" != running ] || exit 0

# Only a gate that uses the file has written it. A master whose services have never started has none.
grep -qsx '[0-9][0-9]*' "$mark" || fail "its gate has not written $mark"
for found in "$(list_on_disk)" "$(list_loaded)" "$(list_of_zookeeper)"; do
  [ "$found" = "$list" ] || fail "it has the server list $found"
done
if ! find_zookeeper || [ "$(cat "$pid_file" 2>/dev/null)" != "$zookeeper_pid" ]; then
  fail "$pid_file does not name its ZooKeeper"
fi

modified=$(pid_file_time)
case $modified in '' | *[!0-9]*) fail "can't read the time of $pid_file" "$modified" ;; esac
has_valid_mark || say opened yes
# With an empty or partial file, `bootstrap` would fail for ever. So the file is replaced by a rename.
if ! output=$(write_like "$mark" "$mark.succession" printf %s "$modified" 2>&1 && sync && mv "$mark.succession" "$mark" 2>&1); then
  rm -f "$mark.succession"
  fail "can't write $mark" "$output"
fi

# After each refusal, systemd waits 15 s. Only that wait is cut short: a unit that starts or is stopped stays as it is.
deadline=$(($(seconds_up) + 20))
while state=$(mesos_state) && [ "$state" != running ]; do
  [ "$(seconds_up)" -lt "$deadline" ] || break
  [ "$state" != auto-restart ] || systemctl restart --no-block dcos-mesos-master.service >/dev/null 2>&1
  sleep 0.5
done
if [ "$state" = running ]; then
  say did "wrote $mark, and Mesos has started without a wait for the other masters"
else
  say did "wrote $mark, but dcos-mesos-master has not started yet ($state), so the run waits for it"
fi
