# Sourced by the other scripts. KUBE_WORK has the programs and images, and KUBE_STATE one cluster.
set -euo pipefail
export KUBE_WORK=${KUBE_WORK:-${XDG_CACHE_HOME:-$HOME/.cache}/succession/kubernetes}
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
STATE=${KUBE_STATE:-$KUBE_WORK/state}
NODE_IP=10.77.0.1 # exists only in the cluster's own network namespace
LAPTOP_IP=10.77.3.2
export PATH=$KUBE_WORK/tools/bin:$KUBE_WORK/debian/usr/bin:$KUBE_WORK/debian/usr/sbin:$PATH
export KUBECONFIG=$STATE/kubeconfig KUBECACHEDIR=$STATE/cache
# With fewer garbage collections, the start of kubectl takes less processor time.
export GOGC=400
export HELM_CACHE_HOME=$STATE/helm HELM_CONFIG_HOME=$STATE/helm HELM_DATA_HOME=$STATE/helm

# Prints the id of the cluster's first process; fails if the cluster is down.
cluster_pid() {
  local parent
  parent=$(cat "$STATE/pid" 2>/dev/null) || return 1
  grep -qsaF "$STATE" "/proc/$parent/cmdline" && pgrep -P "$parent"
}

# wait_for SECONDS COMMAND...
wait_for() {
  local end=$((SECONDS + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || { echo "Timed out: $*" >&2; return 1; }
    sleep 0.5
  done
}

# pack_image FOLDER NAME CONFIG_JSON: writes images/NAME.tar, tagged localhost/NAME:test.
pack_image() {
  local parts sum
  mkdir -p "$KUBE_WORK/images"
  parts=$(mktemp -d "$KUBE_WORK/pack.XXXXXX")
  tar -C "$1" --numeric-owner -cf "$parts/layer.tar" .
  sum=$(sha256sum "$parts/layer.tar" | cut -d' ' -f1)
  printf '{"architecture":"%s","os":"linux","config":%s,"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "$(dpkg --print-architecture)" "$3" "$sum" >"$parts/config.json"
  printf '[{"Config":"config.json","RepoTags":["localhost/%s:test"],"Layers":["layer.tar"]}]' "$2" >"$parts/manifest.json"
  tar -C "$parts" -cf "$KUBE_WORK/images/$2.tar" manifest.json config.json layer.tar
  rm -r "$parts"
}
