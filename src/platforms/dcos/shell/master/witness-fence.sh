# After a fence: runs on another master, and tries to connect to the fenced one. Read-only.
# Prints `member`, the state of the host that tries, and the state of each port.

. ../lib/master.sh
. ../../../../servers/host/shell/ports.sh
: "${fenced?}" # The address of the fenced master.
: "${ports?}"  # The ports to try (a list).

if find_zookeeper; then
  say member runs
elif has_dcos; then
  say member stopped
else
  say member no
fi
eval "set -- $ports"
say_ports "$fenced" "$@"
