# Prints the TCP sockets of the running server that listen or are connected: socket=STATE LOCAL_PORT REMOTE_PORT. Read-only.
# The ports are hexadecimal. If our account does not see which sockets are the server's, all in its network count.

. ../../../servers/member/shell/host.sh
: "${server_ports?}" # Matches the ports that matter, such as 0B48|0F30.

alive || exit 0
{
  readlink "/proc/$pid/fd/"*
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6"
} 2>/dev/null | awk -v ports=":($server_ports) " '
  /^socket:/ { isOwn[$1] = 1; hasOwn = 1 }
  ($4 == "01" || $4 == "0A") && ($2 " " $3 " ") ~ ports && (!hasOwn || ("socket:[" $10 "]") in isOwn) {
    sub(/.*:/, "", $2); sub(/.*:/, "", $3); print "socket=" $4, $2, $3
  }' | head -n 100
