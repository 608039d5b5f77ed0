# Runs the health checks of DC/OS on a master. Read-only.

. ../lib/node-checks.sh
: "${check_tool?}" # 3dt, dcos-diagnostics or dcos-check-runner.

run_node_checks "$check_tool"
