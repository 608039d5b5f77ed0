# Prints how the last write of the running Mesos master to its registry has ended, if the last 20,000 lines of that
# process say so (src/master/registrar.cpp in Mesos). Changes nothing.

. ../lib/master.sh

last_write() {
  journalctl -q -r -n 20000 -o cat -u dcos-mesos-master.service "_PID=$mesos_pid" 2>/dev/null |
    grep -aE -m 1 ' registrar\.cpp:[0-9]+\] (Applied .* attempting to update|Successfully updated|Registrar aborting)'
}

mesos_pid=$(unit_property MainPID dcos-mesos-master.service) || fail systemctl "$mesos_pid"
line=$(last_write)
case $line in
  *'Registrar aborting'*) say write aborted ;;
  *'attempting to update'*)
    sleep 1
    [ "$(last_write)" != "$line" ] || say write open
    ;;
esac
