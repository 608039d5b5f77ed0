# The shortcut `leader-node`. Mesos stops before ZooKeeper, so the Exhibitor of this master can still delete its znodes.

. ./hand-basics.sh
. ./hand-gate.sh

# own_nodes FOLDER PREFIX: Exhibitor deletes recursively, so only names with a sequence number pass.
own_nodes() { for n in $(exhibitor "$(me)" "explorer/node?key=$1" | grep -oE "$1/${2}[0-9]{10}"); do
  exhibitor "$(me)" "explorer/node-data?key=$n" | grep -qF "@$(me):5050" && echo "$n"; done; }
delete_nodes() { for n in $1; do exhibitor "$(me)" "explorer/znode$n" DELETE | grep -q '"succeeded" *: *true' || return; done; [ -n "$1" ]; }

# hand_over QUORUM: a new leader asks the replicas only once. So the replica's znode goes first, and the one of the election
# only if a quorum votes. The names are read before the stop, so they can't belong to a later process.
hand_over() (
  replica=$(own_nodes /mesos/log_replicas '') master=$(own_nodes /mesos json.info_)
  votes=$(for m in $(hosts | grep -vxF "$(me)"); do zk "$m" ruok >/dev/null && metrics 5050 "$m"; done | grep -c " $RECOVERED:1")
  sudo systemctl stop dcos-mesos-master || no 'STOP: Mesos has not stopped' || return
  delete_nodes "$replica" && [ "$votes" -ge "$1" ] && delete_nodes "$master" || echo 'Its znode stays for 10 s, as usual.'; echo OK
)
