# Restarts only the Mesos master of this host, and waits up to 10 s for the end of its former process. A restart,
# unlike a stop, leaves nothing to undo if the run ends here.

. ../lib/master.sh

mesos_pid=$(unit_property MainPID dcos-mesos-master.service) || fail systemctl "$mesos_pid"
[ "$mesos_pid" -gt 0 ] || fail 'dcos-mesos-master has no process'
output=$(systemctl try-restart --no-block dcos-mesos-master.service 2>&1) || fail systemctl "$output"
deadline=$(($(seconds_up) + 10))
while [ -e "/proc/$mesos_pid" ]; do
  [ "$(seconds_up)" -lt "$deadline" ] || fail "the process $mesos_pid of dcos-mesos-master has not ended"
  sleep 0.1
done
say ended yes
