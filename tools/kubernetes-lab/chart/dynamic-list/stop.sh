# A pod leaves the server list only if the znode /size, which an operator would write, has a smaller number than its id.
. "$(dirname "$0")/common.sh"
size=$(client get /size | tail -n 1)
[[ $size =~ ^[0-9]+$ ]] && ((size < id)) || exit 0
client reconfig -remove $id
