# Functions that start, stop, enable and disable the server with the commands of the cluster file.

. ../../../servers/member/shell/host.sh
. ../../../servers/member/shell/server-log.sh
. ../../../servers/member/shell/connections.sh
. ../../../servers/actions/shell/lock.sh
. ../../../servers/actions/shell/files.sh
. ../containers/shell/start-container.sh
. ./pid-file.sh

: "${start_command?}"
: "${stop_command?}"
: "${enable_command?}"
: "${disable_command?}"
: "${boot_check?}" # Fails if `enable` has found nothing that starts the server. Empty: it always has an effect.
: "${ports_in_use?}" # The ports whose connections end with a stop, so that followers and clients notice it at once.
: "${stays_stopped?}" # yes: a script that restarts the server ends after the stop. It runs again when the server may start.

# Writes the name of this subshell's process into `command_file`. `$$` would be the script.
record_command() {
  read -r own_pid _ </proc/self/stat && { process_name "$own_pid"; echo; } >"$command_file"
}

# run_command NAME COMMAND: if COMMAND fails, the script ends with the code NAME and the end of its output.
run_command() {
  # A daemon that the command starts can keep its output open. With a pipe, this script would wait for it.
  output=$(mktemp) || fail write 'no temporary file'
  (
    [ "$1" != while-stopped ] || record_command 2>/dev/null
    become_command "$2"
  ) >"$output" 2>&1 </dev/null
  status=$?
  [ "$1" != while-stopped ] || rm -f "$command_file"
  text=$(tail -c 1000 "$output")
  rm -f "$output"
  [ "$status" -ne 0 ] || return 0
  if [ "$1" = start ] && [ -z "$text" ]; then
    text=$(server_log)
  fi
  text="status $status: $text"
  case $1:$text in
    stop:*) ! alive || fail not-stopped "$pid:$text" ;;
    start:*'already running as process '*) alive || fail unknown-pid-file "${text##*as process }" ;;
  esac
  fail "$1" "$text"
}

# write_id TEXT: writes the line of myid.
write_id() {
  write_file "$data/myid" "$(printf '%s\n' "$1" | encode)"
}

# Appends the mark to myid, so that ZooKeeper refuses to start, whatever starts it. `alive` ignores a
# process that began after the mark, because it is about to exit. So the process that runs now is recorded
# as older than the mark (`outdated_process`), and still gets stopped.
block_server() {
  if alive; then
    outdated_process=$(process_name "$pid")
  fi
  read_id
  case $id in
    '' | *"$mark") ;;
    *) write_id "$id$mark" ;;
  esac
  outdated_process=
}

# Removes the mark from myid.
allow_server() {
  read_id
  case $id in
    *"$mark") write_id "${id%"$mark"}" ;;
  esac
}

enable_boot_start() {
  run_command enable "$enable_command"
  if [ -z "$boot_check" ] || (become_command "$boot_check") >/dev/null 2>&1 </dev/null; then say did 'enabled across reboots'
  else say did 'nothing starts it after a reboot'
  fi
}

enable_server() {
  allow_server
  enable_boot_start
}

stop_server() {
  # A full disk must not prevent the stop.
  [ -z "$copy" ] || [ ! -s "$configuration" ] || keep_copy 2>/dev/null
  remove_stale_pid_files "$stop_command"
  # shellcheck disable=SC2086 # Each port becomes one argument.
  [ -z "$ports_in_use" ] || close_at_end $ports_in_use
  run_command stop "$stop_command"
  ! alive || fail still-running "$pid"
  say did 'stopped'
}

# The stop in a restart. A package, a container or a reboot can start the server, so nothing of that may precede it.
stop_for_restart() {
  stop_server
  [ "$stays_stopped" = no ] || exit 0
}

# Waits until the standard input ends, for at most 15 s. await-new-leader.ts keeps it open while the other members
# elect a leader. It also ends with the connection, so the server starts without the operator's machine too.
await_successor() {
  timeout 15 cat >/dev/null 2>&1 9<&- || :
}

start_server() {
  prepare_container
  remove_stale_pid_files "$start_command"
  run_command start "$start_command"
  alive || fail not-running "$(server_log)"
  await_entry_point
  [ -z "$container_name" ] || rm -f "$kept_configuration"
  say did "started, process $pid"
}

# Makes sure that a stopped server stays down, also after a reboot. Fails if the server runs.
fence_server() {
  block_server
  run_command disable "$disable_command"
  say did 'disabled across reboots'
  ! alive || fail still-running "$pid"
  # No process runs, but a service manager can be waiting to start a crashed server again.
  stop_server
  say did 'no process runs'
}
