# Prints `nodes`, the status of all nodes of CockroachDB as CSV, or the error of the tool. Read-only.

. ../../../../servers/host/shell/output.sh
. ../lib/cockroach.sh

[ -x /opt/mesosphere/bin/cockroach ] || fail 'there is no /opt/mesosphere/bin/cockroach'
timeout 45 cockroach node status --all --format=csv "$cockroach_access" --host="$(detect_ip)" \
  2>&1 </dev/null | say64 nodes
