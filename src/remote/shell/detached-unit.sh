# Functions for the scripts that start, await and remove a detached action. Such an action runs in a systemd
# unit, so it continues when the SSH connection breaks. The functions need systemd 219 and coreutils 8.22, as
# CentOS 7 has them.
#
# The folder of an action, which only root can read, contains:
#   script, input   what to run, and its standard input. The input can have secrets, and is removed at the end.
#   login           what leave-login.sh has recorded at the start; removed together with the input
#   run             the program of the unit: see detached-run.sh
#   begun           exists as soon as the action has begun
#   stdout, stderr  the outputs of the script
#   status          the exit status of the script; exists only after its end

: "${unit?}"   # The name of the systemd unit, without ".service".
: "${folder?}" # The folder of the action.

set -u
umask 077

# fail TEXT: reports that the state of the action is unknown, and ends the script.
fail() {
  printf 'state=failed\ndetail=%s\n' "$(printf %s "$1" | tr '\n' ' ')"
  exit 20
}

# Whether the main process of the unit runs. Ends the script when systemd can't tell.
unit_runs() {
  text=$(systemctl show -p ActiveState -p SubState "$unit.service" 2>&1) || fail "$text"
  case $text in
    *ActiveState=activating* | *SubState=running* | *SubState=stop*) return 0 ;;
    *ActiveState=*) return 1 ;;
    *) fail "systemctl show says: $text" ;;
  esac
}

# tail_of FILE: prints the last 64 KiB of an output as one line of base64.
tail_of() { tail -c 65536 "$folder/$1" 2>/dev/null | base64 | tr -d '\n'; }

# report STATE: prints the state, the exit status, and the end of both outputs.
report() {
  printf 'state=%s\nstatus=%s\nstdout=%s\nstderr=%s\n' \
    "$1" "$(cat "$folder/status" 2>/dev/null)" "$(tail_of stdout)" "$(tail_of stderr)"
}

# The unit has removed the input already, but a second start that came too late could have written it again.
exit_if_ended() {
  [ -e "$folder/status" ] || return 0
  rm -f "$folder/input" "$folder/login"
  report ended
  exit 0
}

# Returns while the action runs. Otherwise prints the report and ends the script.
exit_unless_running() {
  exit_if_ended
  # Asks systemd only at every tenth tick, which is every 2 s.
  [ $((tick % 10)) -eq 0 ] || return 0
  if unit_runs; then return 0; fi
  # The action can have ended between the two checks above.
  exit_if_ended
  [ -e "$folder" ] || { report absent; exit 0; }
  [ -e "$folder/begun" ] || { report not-begun; exit 0; }
  # The action has begun, does not run, and left no status: for example, the host has rebooted.
  rm -f "$folder/input" "$folder/login"
  report cut-off
  exit 0
}

# await TICKS: waits for the end of the action, at most TICKS times 0.2 s, and prints the report.
await() {
  tick=0
  while [ "$tick" -lt "$1" ]; do
    exit_unless_running
    sleep 0.2
    tick=$((tick + 1))
  done
  report running
}
