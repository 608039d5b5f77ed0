# Runs on a master that stays, and removes masters that have left from CockroachDB and etcd. Ends with status
# 1 at the first command that fails. The caller then reads the databases again, and repeats what is left.

. ../lib/cockroach.sh
: "${cockroach_nodes?}" # The ids of the nodes to decommission (a list).
: "${etcd_addresses?}"  # The addresses of the members to remove (a list).
: "${etcd_unstarted?}"  # The ids of the members to remove that have never started (a list).
: "${etcd_uses_tls?}"   # yes for DC/OS Enterprise, whose etcd requires a client certificate; otherwise no.

set -u

# The same files as in EtcdExecutorSecure in packages/etcd/extra/etcdctl/dcos_etcdctl.py in dcos/dcos.
authority=/run/dcos/pki/CA/ca-bundle.crt
certificate=/run/dcos/pki/tls/certs/etcd-client-root.crt
private_key=/run/dcos/pki/tls/private/etcd-client-root.key

# leave_etcd ADDRESS: runs etcd_discovery.py, the helper of dcos-etcd.service. The helper first removes the
# address from the list in ZooKeeper that new members read, even if etcd then refuses the removal.
#
# In DC/OS Enterprise the helper needs a login at ZooKeeper from zk-creds (packages/etcd/README.md in
# dcos/dcos). The function is a subshell, so that no other command gets this secret.
leave_etcd() (
  set -- leave-cluster --node-ip "$1"
  if [ "$etcd_uses_tls" = yes ]; then
    set -- --secure --ca-cert "$authority" --etcd-client-tls-cert "$certificate" \
      --etcd-client-tls-key "$private_key" "$@"
  fi
  for file in /opt/mesosphere/etc/etcd.env /run/dcos/etc/etcd/zk-creds; do
    [ -r "$file" ] || continue
    while IFS='=' read -r key value; do
      case $key in
        '' | *[!A-Za-z0-9_]*) ;;
        *) export "$key=$value" ;;
      esac
    done <"$file"
  done
  exec /opt/mesosphere/bin/dcos-shell /opt/mesosphere/active/etcd/bin/etcd_discovery.py \
    --zk-addr 127.0.0.1:2181 "$@" </dev/null
)

# leave_etcd_when_free ADDRESS: the helper waits only 5 s for its lock in ZooKeeper, and has changed nothing then. A new
# master holds that lock for longer in each attempt to join, because it waits for an answer from the member that is gone.
leave_etcd_when_free() {
  tries=0
  while [ $((tries += 1)) -le 20 ]; do
    said=$(leave_etcd "$1" 2>&1) && return 0
    case $said in *'Failed to acquire lock'*) ;; *) break ;; esac
  done
  printf '%s\n' "$said" >&2
  return 1
}

# remove_from_etcd ID: for a member that has never started. Such a member has no name, and the helper finds
# members only by their names (get_node_id in etcd_discovery.py).
remove_from_etcd() {
  set -- member remove "$1"
  scheme=http
  if [ "$etcd_uses_tls" = yes ]; then
    scheme=https
    set -- "--cacert=$authority" "--cert=$certificate" "--key=$private_key" "$@"
  fi
  /opt/mesosphere/bin/dcos-shell /opt/mesosphere/bin/etcdctl \
    --endpoints="$scheme://$(/opt/mesosphere/bin/detect_ip):2379" "$@" </dev/null
}

# With its default instead of --wait=live, CockroachDB 1.1 waits for a dead node for ever. In 2.0.7 and 2.1.8,
# both wait until no range has a copy on the node (pull request 27158 of cockroachdb/cockroach).
eval "set -- $cockroach_nodes"
for node do
  cockroach node decommission "$node" --wait=live "$cockroach_access" --host="$(detect_ip)" </dev/null ||
    exit 1
done
eval "set -- $etcd_addresses"
for address do
  leave_etcd_when_free "$address" || exit 1
done
eval "set -- $etcd_unstarted"
for member do
  remove_from_etcd "$member" || exit 1
done
