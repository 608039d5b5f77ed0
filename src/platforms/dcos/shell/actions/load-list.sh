# Restarts Exhibitor and ZooKeeper, so that they load the server list which the master has on disk already.
# Safe to repeat.

. ../lib/start-units.sh
: "${list?}"              # The server list, as `1:10.0.0.1,2:10.0.0.2`.
: "${mesos_logs_suffix?}" # The suffix with which Mesos' old logs are renamed first; empty if they stay.

move_mesos_logs_aside "$mesos_logs_suffix"
finish_activation
[ "$(list_on_disk)" = "$list" ] || fail other-list "$(list_on_disk)"
enable_all
if exhibitor_runs; then
  restart_exhibitor
else
  start_all
fi
await_zookeeper "$list"
