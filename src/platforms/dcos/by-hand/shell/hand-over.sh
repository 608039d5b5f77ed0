# The shortcut `leader-node`. Mesos stops before ZooKeeper, so the Exhibitor of this master can still delete its
# znodes.

. ./hand-basics.sh
. ./hand-gate.sh

# own_nodes FOLDER PREFIX: Exhibitor deletes recursively, so only names with a sequence number pass.
own_nodes() (
  for node in $(ask_exhibitor "$(own_ip)" "explorer/node?key=$1" | grep -oE "$1/${2}[0-9]{10}"); do
    ask_exhibitor "$(own_ip)" "explorer/node-data?key=$node" | grep -qF "@$(own_ip):5050" && echo "$node"
  done
)

delete_nodes() (
  [ -n "$1" ] || return
  for node in $1; do
    ask_exhibitor "$(own_ip)" "explorer/znode$node" DELETE | grep -q '"succeeded" *: *true' || return
  done
)

count_other_votes() (
  for host in $(stage_hosts | grep -vxF "$(own_ip)"); do
    ask_zk "$host" ruok >/dev/null && metrics_of "$host" 5050
  done | grep -c " $RECOVERED:1"
)

# hand_over QUORUM: a new leader asks the replicas only once. So the replica's znode goes first, and that of the
# election only if a quorum votes. The names are read before the stop, so they can't belong to a later process.
hand_over() (
  fetch "$NEW" || return
  replica=$(own_nodes /mesos/log_replicas '')
  candidate=$(own_nodes /mesos json.info_)
  votes=$(count_other_votes)
  sudo systemctl stop dcos-mesos-master || refuse 'STOP: Mesos has not stopped' || return
  delete_nodes "$replica" && [ "$votes" -ge "$1" ] && delete_nodes "$candidate" ||
    echo 'The znode of this Mesos master stays for 10 s, as usual.'
  echo OK
)
