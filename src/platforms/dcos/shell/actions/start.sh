# Starts a master with the configuration that it has. Safe to repeat.

. ../lib/start-units.sh
. ../../../../servers/actions/reboot/shell/disk-marks.sh
: "${mesos_logs_suffix?}" # The suffix with which Mesos' old logs are renamed first; empty if they stay.

if has_marks && ! exhibitor_runs; then require_marked_disks; fi
move_mesos_logs_aside "$mesos_logs_suffix"
finish_activation
list=$(list_on_disk)
[ -n "$list" ] || fail no-list 'its configuration has no static list of masters'
enable_all
exhibitor_runs || start_all
await_zookeeper "$list"
