# Runs the checks of dcos_install.sh before an install.

. ./master.sh

# Linux keeps a closed connection for 60 s, and an orphaned one a bit longer.
port_wait_seconds=180

# pass_preflight FOLDER: runs the checks of FOLDER/dcos_install.sh, and fails if they do.
#
# The installer counts a port as used while any connection has it, also a closed one in TIME_WAIT
# (check_service in gen/build_deploy/bash.py in dcos/dcos, 1.9.10 to 2.1.2). A master that was stopped just
# before has many such connections. So if only ports fail, the checks are repeated every 3 s.
pass_preflight() {
  deadline=$(($(seconds_up) + port_wait_seconds))
  reported_ports=
  while :; do
    timeout -k 10 120 bash "$1/dcos_install.sh" --preflight-only master >"$1/output" 2>&1 </dev/null
    status=$?
    [ "$status" -ne 0 ] || break
    failures=$(grep -a FAIL "$1/output")
    used_ports=$(printf '%s\n' "$failures" | sed -n 's/^Checking if port \([0-9]*\) .*/\1/p' | tr '\n' ' ')
    if [ -z "$used_ports" ] ||
      printf '%s\n' "$failures" | grep -qv '^Checking if port ' ||
      [ "$(seconds_up)" -ge "$deadline" ]; then
      fail preflight "status $status: $(printf '%s\n' "$failures" | tail -n 5; tail -c 500 "$1/output")"
    fi
    [ "$used_ports" = "$reported_ports" ] || say did "waits until no connection uses port ${used_ports% }"
    reported_ports=$used_ports
    sleep 3
  done
  say did 'the preflight of dcos_install.sh passes'
}
