# Where a master has its replica of one log of Mesos.
# shellcheck disable=SC2034 # Other files use the variables.
. ../../shell/lib/master.sh
: "${log_name?}" # replicated_log or overlay_replicated_log.

replica=/var/lib/dcos/mesos/master/$log_name
[ "$log_name" != replicated_log ] || replica=$(mesos_work_dir)/$log_name

# find_kept_replica NAME: true if this backup or kept disk has the replica. Sets `kept_replica`.
find_kept_replica() {
  for kept_replica in "$kept_root/$1/${data##*/}"/mesos-*/"$log_name" "$kept_root/$1/mesos-logs/$log_name"; do
    [ ! -d "$kept_replica" ] || return 0
  done
  return 1
}
