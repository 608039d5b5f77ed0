# A pod is Ready if its own file lists it. An observer is promoted in two steps, between which the probe can be cut off.
. "$(dirname "$0")/common.sh"
[[ $(printf ruok | nc -w 2 127.0.0.1 2181) == imok ]]
has_ready_pod || exit 0
line=$(grep "^server\.$id=" "$(list_file)")
[[ $line == *observer* && ! -e /data/no-promotion ]] || exit 0
client reconfig -remove $id
sleep 1
client reconfig -add "$(own_line participant)"
