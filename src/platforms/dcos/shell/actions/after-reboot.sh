# Makes sure that a master has its disks after a reboot. Without them, DC/OS is stopped. Safe to repeat.

. ../lib/stop-units.sh
. ../../../../servers/actions/reboot/shell/disk-marks.sh

if lacks_disk; then
  # An empty server could help to elect a leader that lacks writes.
  stop_all
  report_down
  fail not-mounted "$missing_folder"
fi
remove_marks
