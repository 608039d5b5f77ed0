# Runs the health checks that DC/OS has for a master or an agent.

. ../../../../servers/host/shell/output.sh

# run_node_checks TOOL: TOOL is 3dt, dcos-diagnostics or dcos-check-runner, as the DC/OS version has it.
# Prints `checkStatus` and `checkOutput`, and sets `checks_status` and `checks_output`. Does none of this if
# the host lacks the tool.
run_node_checks() {
  [ -x "/opt/mesosphere/bin/$1" ] || return 0
  if [ "$1" = 3dt ]; then
    checks_output=$(timeout 90 /opt/mesosphere/bin/3dt --diag 2>/dev/null </dev/null)
    checks_status=$?
    say checkStatus "$checks_status"
    # 3dt prints 50 lines of the journal below each unhealthy unit (normalizeProperty in dcos/3dt). Only the
    # lines `[UNIT]: REASON` are kept.
    printf '%s\n' "$checks_output" | grep -a '^\[[^]]*\]: ' | say64 checkOutput
  else
    checks_output=$(timeout 90 "/opt/mesosphere/bin/$1" check node-poststart 2>/dev/null </dev/null)
    checks_status=$?
    say checkStatus "$checks_status"
    printf '%s\n' "$checks_output" | tail -c 20000 | say64 checkOutput
  fi
}
