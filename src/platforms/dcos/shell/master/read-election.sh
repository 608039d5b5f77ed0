# Before an install: prints whether this member takes part in elections, and whether it reaches the new
# member. Read-only.

. ../lib/master.sh
. ../../../../servers/host/shell/ports.sh
: "${own_address?}" # The address of this member.
: "${new_member?}"  # The address of the host that the run will install.
: "${ports?}"       # The ports of the new member to try (a list).

if exhibitor_runs; then say exhibitor runs; else say exhibitor down; fi
if find_zookeeper; then say zookeeper runs; else say zookeeper down; fi
say elections "$(port_state "$own_address" 3888)"
eval "set -- $ports"
say_ports "$new_member" "$@"
