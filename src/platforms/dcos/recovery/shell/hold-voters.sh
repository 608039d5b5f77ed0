# Keeps Exhibitor and the Mesos master from starting, also in an install and after a reboot. Safe to repeat.
# A mark in myid would not do, because Exhibitor writes that file before each start.
. ../../../../servers/recovery/shell/claim.sh
. ../../shell/lib/stop-units.sh

write_hold() {
  umask 022
  for unit in $voting_units; do
    mkdir -p "/etc/systemd/system/$unit.d" &&
      printf '[Unit]\nConditionPathExists=!%s\n' "$hold_file" >"/etc/systemd/system/$unit.d/$hold_drop_in" || return 1
  done
  echo "$run" >"$hold_file" && sync && systemctl daemon-reload
}

require_claim
text=$(write_hold 2>&1) || fail write "$text"
