# Keeps DC/OS on a stopped master down, also after a reboot. Safe to repeat.

. ../lib/stop-units.sh

# A fence never takes a vote away. Stopping a member is the job of the step `stop`, which has its own gate.
require_voters_down
# A timer can have started other units since the stop.
stop_all

for unit in dcos.target dcos-setup.service; do
  output=$(systemctl disable "$unit" 2>&1)
done
! starts_at_boot || fail disable "$output"

report_down
say did 'dcos.target and dcos-setup.service are disabled, so DC/OS stays down after a reboot'
