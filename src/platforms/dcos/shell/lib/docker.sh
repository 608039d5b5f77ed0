# Checks Docker on a node.

. ../../../../servers/host/shell/output.sh

# Prints `dockerFault`, and sets `docker_fault` to the same text: why `docker ps` fails, or nothing. The
# libraries of DC/OS can break docker, so it runs without LD_LIBRARY_PATH.
report_docker() {
  docker_errors=$(env -u LD_LIBRARY_PATH timeout 30 docker ps 2>&1 >/dev/null </dev/null)
  docker_status=$?
  docker_fault=
  if [ "$docker_status" -ne 0 ]; then
    docker_fault="docker ps ends with status $docker_status: $(printf %s "$docker_errors" | tail -c 300)"
  fi
  say dockerFault "$docker_fault"
}
