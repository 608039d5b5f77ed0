# Activates a configuration with another server list, and waits until ZooKeeper runs with that list.
# Safe to repeat: the active package shows that the activation is done.

. ../lib/activate.sh
: "${mesos_logs_suffix?}" # The suffix with which Mesos' old logs are renamed first; empty if they stay.

move_mesos_logs_aside "$mesos_logs_suffix"
finish_activation
activate_configuration
exhibitor_runs || start_all
await_zookeeper "$list"
