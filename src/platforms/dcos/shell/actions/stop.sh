# Stops all units of DC/OS on a master. They start again after a reboot: only fence.sh prevents that.
# Safe to repeat.

. ../lib/stop-units.sh

stop_all
report_down
