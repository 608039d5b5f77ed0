# Prints how many TCP resets the server's network has sent. That network can be a container's. Read-only.

. ../../../../servers/member/shell/host.sh

alive || fail 'no server runs'
# Of the two lines that start with "Tcp:", the first has the names of the counters, the second their values.
say resets "$(awk '$1 == "Tcp:" { if (column) print $column; for (i = 2; i <= NF; i++) if ($i == "OutRsts") column = i }' "/proc/$pid/net/snmp")"
