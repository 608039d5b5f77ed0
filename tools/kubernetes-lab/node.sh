#!/bin/bash
# The first process in the cluster's namespaces. Only up.sh calls it.
. "$(dirname "$0")/common.sh"
[[ $$ == 1 && -z $(ip route) ]] || { echo 'Not in private namespaces: use up.sh.' >&2; exit 1; }
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
cd "$STATE"
start() { "$@" >"logs/$1.log" 2>&1 & }

# Isolation. If a line fails, nothing is started.
hostname node
ip link set lo up
ip address add $NODE_IP/32 dev lo
for folder in /run /var/lib /var/log; do
  mkdir -p "private$folder"
  mount --bind "private$folder" $folder
done
for folder in $(findmnt -Rrno TARGET /sys/fs/cgroup); do mount -o remount,bind,ro "$folder"; done
mount --bind /dev/null /dev/kmsg
# A kubelet would set these for the whole machine. It gets plain files instead.
for pair in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  key=${pair%=*}
  echo "${pair#*=}" >"private/${key##*/}"
  mount --bind "private/${key##*/}" "/proc/sys/$key"
done
mount --make-rshared /

# A network for laptop.sh. It has a route to the node, and none to the pods.
ip netns add laptop
ip link add laptop type veth peer name node netns laptop
ip link set laptop up
ip route add $LAPTOP_IP/32 dev laptop
ip -n laptop -batch - <<END
link set lo up
link set node up
address add $LAPTOP_IP/32 dev node
route add $NODE_IP/32 dev node
END

# Control plane.
openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=test -addext "subjectAltName=IP:$NODE_IP" \
  -keyout key.pem -out cert.pem 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens.csv
cat >kubeconfig <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$NODE_IP:6443", certificate-authority: $STATE/cert.pem}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
END
chmod 600 kubeconfig
start etcd --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
start kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$NODE_IP --bind-address=$NODE_IP \
  --tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv --authorization-mode=RBAC \
  --service-account-key-file=key.pem --service-account-signing-key-file=key.pem --service-account-issuer=test \
  --service-cluster-ip-range=10.77.2.0/24 --kubelet-preferred-address-types=InternalIP

# Container runtime.
mkdir cni
cat >cni/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isGateway": true, "ipMasq": false,
  "ipam": {"type": "host-local", "subnet": "10.77.1.0/24", "routes": [{"dst": "$NODE_IP/32"}]}}]}
END
printf '#!/bin/sh\nexec %s --rootless=true "$@"\n' "$KUBE_WORK/debian/usr/sbin/runc" >runc
chmod +x runc
cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
sandbox_image = "localhost/pause:test"
cni = {bin_dir = "$KUBE_WORK/debian/usr/lib/cni", conf_dir = "$STATE/cni"}
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "$STATE/runc"}
END
start containerd --config containerd.toml
wait_for 60 ctr version
for image in "$KUBE_WORK"/images/*.tar; do ctr -n k8s.io images import "$image"; done

wait_for 180 kubectl get --raw /readyz
start kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 \
  --service-account-private-key-file=key.pem --root-ca-file=cert.pem --flex-volume-plugin-dir="$STATE/plugins"
# The scheduler can miss that a claim is bound (kubernetes#73216). By default it tries that pod again when Helm has given up.
start kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --pod-max-in-unschedulable-pods-duration=10s
cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
protectKernelDefaults: true
cgroupsPerQOS: false
enforceNodeAllocatable: []
makeIPTablesUtilChains: false
oomScoreAdj: 0
resolvConf: ""
failSwapOn: false
evictionHard: {memory.available: "0%"}
imageGCHighThresholdPercent: 100
volumePluginDir: $STATE/plugins
clusterDNS: [$NODE_IP]
clusterDomain: cluster.local
END
start kubelet --config=kubelet.yaml --kubeconfig=kubeconfig --node-ip=$NODE_IP
cat >Corefile <<END
.:53 {
  bind $NODE_IP
  reload 2s
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $STATE/kubeconfig test
    ttl ${DNS_TTL:-5}
  }
  cache ${DNS_TTL:-5}
}
END
start coredns -conf Corefile

# There is no provisioner: each new claim takes one of these volumes, and none is used twice.
for n in $(seq "${VOLUMES:-100}"); do
  mkdir -p "volumes/v$n"
  cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: v$n}
spec:
  capacity: {storage: 100Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $STATE/volumes/v$n}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
done | kubectl create --validate=false -f - >/dev/null
wait_for 180 kubectl wait --for=condition=Ready node/node
wait_for 60 kubectl get serviceaccount default
touch ready
wait
