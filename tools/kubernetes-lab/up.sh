#!/bin/bash
# Starts a new, empty cluster of one node in private namespaces.
. "$(dirname "$0")/common.sh"
if cluster_pid >/dev/null; then echo 'The cluster is up already.' >&2; exit 1; fi
# The folder is deleted, so it must be that of an earlier cluster.
[[ ! -e $STATE || -d $STATE/logs ]] || { echo "$STATE exists, and is no state of a cluster." >&2; exit 1; }
rm -rf "$STATE"
mkdir -m 700 "$STATE"
mkdir "$STATE/logs"
setsid unshare --net --mount --pid --uts --ipc --fork --kill-child --mount-proc \
  bash "$HERE/node.sh" "$STATE" >"$STATE/logs/node.log" 2>&1 </dev/null &
parent=$!
echo $parent >"$STATE/pid"
if [[ -n ${KUBE_OWNER:-} ]]; then
  # shellcheck disable=SC2016 # For the inner shell.
  setsid bash -c 'while kill -0 "$1" && kill -0 "$2"; do sleep 1; done; kill -0 "$1" || exec "$3/down.sh"' owner \
    "$KUBE_OWNER" $parent "$HERE" >/dev/null 2>&1 </dev/null &
fi
until [[ -e $STATE/ready ]]; do # node.sh limits each of its waits
  kill -0 $parent 2>/dev/null || { tail "$STATE/logs/node.log" >&2; exit 1; }
  sleep 1
done
echo "Up after $SECONDS s."
