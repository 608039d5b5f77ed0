# Finds out when the start of a server began. A file that changed soon afterwards was written by that start.

. ../../../host/shell/server.sh
: "${supervisors?}" # A list. A process whose command line has one of these texts is a supervisor.

# is_supervisor COMMAND_LINE
is_supervisor() {
  command_line=$1
  eval "set -- $supervisors"
  for part do
    case $command_line in *"$part"*) return 0 ;; esac
  done
  return 1
}

# began_at PID UNIT
# Prints seconds since 1970: when a supervisor started the process that became the server or started it, or
# else when systemd ran the first command of UNIT. Prints nothing for other servers.
began_at() {
  child=$1
  # systemd notes the start a moment after the first command has begun, so 0.1 s are subtracted. But the start
  # can't have begun before the previous server ended.
  seconds=$(systemctl show -p InactiveExitTimestampMonotonic -p InactiveEnterTimestampMonotonic "${2:-none}" 2>/dev/null |
    awk -F = '/Exit/ && $2 > 0 { start = $2 / 1e6 - 0.1 } /Enter/ { end = $2 / 1e6 } END { printf "%.3f", (start > end || !start) ? start : end }')
  while above=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$child/status" 2>/dev/null) && [ "${above:-0}" -gt 1 ]; do
    if is_supervisor "$(tr '\0' ' ' <"/proc/$above/cmdline")"; then
      seconds=$(process_name "$child" | awk -F / '{ printf "%.2f", $3 / 100 }')
      break
    fi
    child=$above
  done
  # Both sources count from the boot. The clocks of processes and of files can differ by 0.02 s.
  now=$(date +%s.%N)
  read -r up _ </proc/uptime
  awk "BEGIN { if ($seconds > 0) printf \"%.3f\", $now - $up + $seconds - 0.02 }"
}
