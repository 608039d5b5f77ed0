# zkServer.sh trusts its pid file. After a crash or a hard reboot, another process can have that id. Then `start`
# refuses to start the server, and `stop` ends the other process.

# shellcheck disable=SC2154 # host.sh and service.sh set them.

. ../../../servers/member/shell/host.sh
. ../../../servers/member/shell/as-server.sh

# pid_files COMMAND: prints the usual pid file, and each ZOOPIDFILE that COMMAND or the files of zkEnv.sh set to a plain path.
pid_files() {
  printf '%s\n' "$data/zookeeper_server.pid"
  { printf '%s\n' "$1"; cat "${configuration%/*}/zookeeper-env.sh" "${configuration%/*}/java.env" 2>/dev/null; } |
    sed -n "/^[[:space:]]*#/!s|.*ZOOPIDFILE=[\"']*\(/[^\"' ;]*\).*|\1|p"
}

# is_stale FILE: whether FILE names a process that exists, and is not this server. Sets `named_pid`.
is_stale() {
  [ -f "$1" ] && named_pid=$(head -c 20 "$1" 2>/dev/null | tr -d '[:space:]') || return 1
  case $named_pid in '' | *[!0-9]*) return 1 ;; esac
  [ -r "/proc/$named_pid/cmdline" ] || return 1
  named_cfg=$(tr '\0' '\n' 2>/dev/null <"/proc/$named_pid/cmdline" | sed -n '/^org\.apache\.zookeeper\.server\..*Main$/ { n; p; q; }')
  case $named_cfg in '' | /*) ;; *) named_cfg=/proc/$named_pid/cwd/$named_cfg ;; esac
  # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
  [ ! "$named_cfg" -ef "$configuration" ] || return 1
  ! alive || [ "$pid" != "$named_pid" ]
}

# remove_stale_pid_files COMMAND: call it before a start or a stop. The ids in a container are not those of the host.
remove_stale_pid_files() {
  [ -z "$container_name" ] || return 0
  while IFS= read -r pid_file; do
    is_stale "$pid_file" || continue
    # The server's account can edit java.env, so root does not remove a path from there in its own name.
    # shellcheck disable=SC2016 # The inner shell expands it.
    if [ "$pid_file" = "$data/zookeeper_server.pid" ]; then rm -f "$pid_file"
    else find_named_account "$(account_of "$data/")" && as_account 'rm -f "$1"' "$pid_file"
    fi 2>/dev/null </dev/null
    if [ ! -e "$pid_file" ]; then say did "removed $pid_file, which named another process ($named_pid)"
    else case $1 in *zkServer.sh*) fail stale-pid "$pid_file" ;; esac
    fi
  done <<END
$(pid_files "$1")
END
}
