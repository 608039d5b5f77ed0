# Restarts every service of a master, with its present configuration or with another one. Safe to repeat.
#
# The server list stays the same, so it can't show that ZooKeeper has restarted. The end of
# dcos_node_upgrade.sh does not show it either, because that script can end before the services stop
# (`pkgpanda activate --no-block`). So this script first records the processes of all services in a file, and
# ends only when none of these processes is left.

. ../lib/activate.sh
. ../lib/stop-units.sh
: "${stamp?}"     # Names the run and the stage.
: "${activates?}" # yes or no: whether the master gets another configuration. With no, `list` is the only
                  # input of activate.sh that counts.

# The first line is the stamp. Each further line has a unit and the name of its main process.
record=/var/lib/dcos/succession.processes

print_service_processes() {
  for unit in $units; do
    case $unit in
      *.service) main_pid=$(unit_property MainPID "$unit") || fail systemctl "$main_pid" ;;
      *) continue ;;
    esac
    [ "${main_pid:-0}" -eq 0 ] || printf '%s %s\n' "$unit" "$(process_name "$main_pid")"
  done
}

# A repeated attempt keeps the record, so that no service restarts twice. But while the new configuration is
# not active, each attempt writes the record again: after a reboot, other processes than the recorded ones run
# with the former configuration.
needs_record() {
  [ "$(head -n 1 "$record" 2>/dev/null)" = "$stamp" ] || return 0
  [ "$activates" = yes ] && [ "$(configuration_package)" != "$package" ]
}

write_record() {
  read_units
  processes=$(print_service_processes) || fail systemctl "$processes"
  output=$({ printf '%s\n' "$stamp" "$processes" >"$record.new" && mv -f "$record.new" "$record"; } 2>&1) ||
    fail write "$output"
}

# True if a recorded process still runs. Sets `old_units` to the units of these processes.
has_old_processes() {
  old_units=
  while read -r unit recorded; do
    # The name of a process is BOOT/PID/START. The line of the stamp has none.
    pid_and_start=${recorded#*/}
    if [ -n "$recorded" ] && [ "$(process_name "${pid_and_start%/*}")" = "$recorded" ]; then
      old_units="$old_units $unit"
    fi
  done <"$record"
  [ -n "$old_units" ]
}

finish_activation
[ "$(list_on_disk)" = "$list" ] || fail other-list "$(list_on_disk)"
if needs_record; then
  write_record
fi

if [ "$activates" = yes ]; then
  activate_configuration
else
  enable_all
fi

# shellcheck disable=SC2034 # early-start.sh reads it.
ending_exhibitor=$(sed -n 's/^dcos-exhibitor\.service //p' "$record")
if has_old_processes; then
  # shellcheck disable=SC2086 # Splits the list.
  output=$(systemctl restart --no-block $old_units 2>&1) || say did "output of systemctl restart: $output"
fi
restarted_units=$old_units
# systemd kills a unit after 90 s, and units wait for each other.
deadline=$(($(seconds_up) + 300))
while has_old_processes; do
  [ "$(seconds_up)" -lt "$deadline" ] || fail still-running "$old_units"
  ask_new_exhibitor "$list"
  sleep 0.2
done
[ -z "$restarted_units" ] || say did "the former processes of these units have ended:$restarted_units"

# start_all takes more than a second, so it comes last if the new Exhibitor waits for its request.
if exhibitor_runs; then
  await_zookeeper "$list"
  start_all
else
  start_all
  await_zookeeper "$list"
fi
