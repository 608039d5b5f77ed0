# Waits up to 10 s for the end of the Mesos master on this host, and prints whether it has ended. Changes nothing.

. ../lib/master.sh
. ../../../../servers/host/shell/ports.sh
: "${own_address?}" # The address of this host in the server list.

mesos_pid=$(unit_property MainPID dcos-mesos-master.service) || fail systemctl "$mesos_pid"
deadline=$(($(seconds_up) + 10))
while [ "$(seconds_up)" -lt "$deadline" ]; do
  # The port shows that no child of that process, and no master outside the unit, still runs.
  if [ ! -e "/proc/$mesos_pid" ] && [ "$(port_state "$own_address" 5050)" = refused ]; then
    say ended yes
    exit 0
  fi
  sleep 0.1
done
say ended no
