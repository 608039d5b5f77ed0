# Stops DC/OS on a master, runs the operator's command, and records that the reboot can come. Safe to repeat.

. ../../../../servers/host/shell/login.sh
. ../lib/master.sh
. ../lib/stop-units.sh
. ../../../../servers/actions/reboot/shell/disk-marks.sh
: "${record?}"        # The stamp and the present boot id.
: "${while_stopped?}" # The command of --while-stopped. Empty: none.

stop_all
report_down
if [ -n "$while_stopped" ]; then
  # A daemon that the command starts can keep its output open. With a pipe, this script would wait for it.
  output_file=$(mktemp) || fail write 'mktemp failed'
  (become_command "$while_stopped") >"$output_file" 2>&1 </dev/null
  status=$?
  output=$(tail -c 1000 "$output_file")
  rm -f "$output_file"
  [ "$status" -eq 0 ] || fail while-stopped "status $status: $output"
  say did 'ran the command of --while-stopped'
  # The boot starts ZooKeeper, and an empty server could help to elect a leader that lacks writes.
  has_data || fail lost-data "$data"
fi
mark_disks
output=$({ printf %s "$record" >"$reboot_file" && sync; } 2>&1) || fail write "$output"
