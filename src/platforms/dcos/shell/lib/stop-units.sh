# Functions that stop DC/OS on a master.

. ./master.sh

# The units that vote: Exhibitor runs ZooKeeper, and the Mesos master has a replica of Mesos' logs.
voting_units='dcos-exhibitor.service dcos-mesos-master.service'

# Sets `units` to the units of dcos.target, and `unit_count` to their number.
read_units() {
  units=$(unit_property Wants dcos.target) || fail systemctl "$units"
  set -f
  # shellcheck disable=SC2086 # Splits the list.
  set -- $units
  set +f
  unit_count=$#
}

# running_among UNITS: prints the units that are neither inactive nor failed, as `A is active, B is
# activating`.
running_among() {
  set -f
  for unit in $1; do
    state=$(unit_state "$unit")
    case $state in
      inactive | failed) ;;
      *) printf '%s is %s\n' "$unit" "$state" ;;
    esac
  done | sort -u | tr '\n' ',' | sed 's/,$//; s/,/, /g'
  set +f
}

# Fails if Exhibitor, the Mesos master or ZooKeeper runs.
require_voters_down() {
  still_running=$(running_among "$voting_units")
  [ -z "$still_running" ] || fail still-running "$still_running"
  ! find_zookeeper || fail still-running "a ZooKeeper, process $zookeeper_pid"
}

# Fails if any part of the master runs. Units that are `deactivating` get 30 s to end.
require_all_down() {
  read_units
  deadline=$(($(seconds_up) + 30))
  while still_running=$(running_among "$units $voting_units"); do
    case $still_running in
      *' is deactivating'*) ;;
      *) break ;;
    esac
    [ "$(seconds_up)" -lt "$deadline" ] || break
    sleep 1
  done
  [ -z "$still_running" ] || fail still-running "$still_running"
  ! find_zookeeper || fail still-running "a ZooKeeper, process $zookeeper_pid"
}

# Stops every unit of dcos.target, and fails if any part of the master still runs afterwards.
#
# The first round has 240 s: systemd kills a unit after 90 s, and dozens of units wait for each other. A
# socket or a timer can start a unit again before systemd has stopped that socket or timer, so a second round
# follows.
stop_all() {
  read_units
  to_stop=$units
  if [ -z "$to_stop" ] && exhibitor_runs; then
    to_stop=dcos-exhibitor.service
  fi
  for seconds in 240 60; do
    [ -n "$to_stop" ] || break
    [ -n "$(running_among "$to_stop")" ] || break
    set -f
    # shellcheck disable=SC2086 # Splits the list.
    output=$(timeout "$seconds" systemctl stop -- $to_stop 2>&1)
    status=$?
    set +f
    [ -z "$output" ] || say did "output of systemctl stop: $(printf %s "$output" | tail -c 300)"
    [ "$status" -ne 124 ] || say did "systemctl stop did not end within $seconds s"
  done
  require_all_down
}

# Prints what stop_all has confirmed.
report_down() {
  if [ "$unit_count" -gt 0 ]; then
    say did "all $unit_count units of dcos.target are down, and no ZooKeeper runs"
  else
    say did 'Exhibitor, Mesos and ZooKeeper are down; dcos.target has no units'
  fi
}

# Lets the units that vote start again after the hold of a recovery.
remove_hold() {
  for unit in $voting_units; do
    rm -f "/etc/systemd/system/$unit.d/$hold_drop_in"
    rmdir "/etc/systemd/system/$unit.d" 2>/dev/null
  done
  output=$(rm -f "$hold_file" "$installing_file" 2>&1 && sync 2>&1) || fail write "$output"
}
