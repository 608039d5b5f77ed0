# Removes the unit and the files of a detached action, unless the action still runs. Stopping the unit also
# ends each daemon that the action has started without systemd.

. ./detached-unit.sh

if unit_runs; then
  echo state=running
  exit 0
fi
systemctl stop "$unit.service" >/dev/null 2>&1
systemctl reset-failed "$unit.service" >/dev/null 2>&1
text=$(rm -rf "$folder" 2>&1) || fail "$text"
echo state=gone
