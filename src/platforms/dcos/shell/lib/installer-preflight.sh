# Runs dcos_install.sh, and its checks before that.

. ./master.sh
. ./early-start.sh

# Some ports of DC/OS are in the range from which Linux takes the ports of outgoing connections. Such a
# connection gets this time to end.
port_wait_seconds=180

# ports_of_programs PORTS: prints those of the ports on which a program has a socket. A closed connection
# belongs to no program, and has the inode 0 in /proc/net.
ports_of_programs() {
  for port in $1; do
    cat /proc/net/tcp* /proc/net/udp* 2>/dev/null |
      awk -v port="$port" '$2 ~ sprintf(":%04X$", port) && $10 != 0 { printf "%s ", port; exit }'
  done
}

# pass_preflight FOLDER: runs the checks of FOLDER/dcos_install.sh, and fails if they find a real obstacle.
#
# The installer counts a port as used while any connection has it, also a closed one, which Linux keeps for
# 60 s (check_service in gen/build_deploy/bash.py in dcos/dcos, 1.9.10 to 2.2.1). A master that was stopped
# just before has many of them. They do not keep a server from listening, so they are no obstacle.
#
# The installer's exit status is the number of its failed checks. If that is the number of failed port checks,
# all other checks have run and passed.
pass_preflight() {
  deadline=$(($(seconds_up) + port_wait_seconds))
  reported_ports=
  while :; do
    timeout -k 10 120 bash "$1/dcos_install.sh" --preflight-only master >"$1/output" 2>&1 </dev/null
    status=$?
    [ "$status" -ne 0 ] || break
    failures=$(grep -a FAIL "$1/output")
    obstacle="status $status: $(printf '%s\n' "$failures" | tail -n 5; tail -c 500 "$1/output")"
    if printf '%s\n' "$failures" | grep -qv '^Checking if port ' ||
      [ "$(printf '%s\n' "$failures" | grep -c '')" -ne "$status" ]; then
      fail preflight "$obstacle"
    fi
    failed_ports=$(printf '%s\n' "$failures" | sed -n 's/^Checking if port \([0-9]*\) .*/\1/p' | tr '\n' ' ')
    used_ports=$(ports_of_programs "$failed_ports")
    if [ -z "$used_ports" ]; then
      say did "the preflight of dcos_install.sh objects only to port ${failed_ports% }, which no program uses"
      return 0
    fi
    [ "$(seconds_up)" -lt "$deadline" ] || fail preflight "$obstacle"
    [ "$used_ports" = "$reported_ports" ] || say did "waits until no program uses port ${used_ports% }"
    reported_ports=$used_ports
    sleep 3
  done
  say did 'the preflight of dcos_install.sh passes'
}

# run_installer FOLDER ATTEMPT...: installs a master, and removes FOLDER. See `await_command` for ATTEMPT.
#
# pass_preflight has just run the installer's checks. The installer would repeat them, and refuse because of
# closed connections.
run_installer() {
  folder=$1
  shift
  timeout -k 10 1200 bash "$folder/dcos_install.sh" --disable-preflight master >"$folder/output" 2>&1 </dev/null &
  await_command $! "$@"
  status=$?
  output=$(tail -c 1000 "$folder/output")
  rm -rf "$folder"
  [ "$status" -eq 0 ] || fail install "status $status: $output"
  [ -e /etc/mesosphere/roles/master ] || fail install 'status 0, but /etc/mesosphere/roles/master is missing'
  say did 'dcos_install.sh ended with status 0'
}
