# Prints what decides whether a running standalone server can come back as a member. Read-only.

. ../../../servers/member/shell/host.sh

: "${listen_name?}" # The host name at which the server will wait for other servers. Empty: all addresses.

alive || fail 'the server has ended'

# With this main class, a server stays standalone whatever its server list says.
standalone_class='org\.apache\.zookeeper\.server\.ZooKeeperServerMain'
if tr '\0' '\n' <"/proc/$pid/cmdline" | grep -qx "$standalone_class"; then
  say ignoresList yes
else
  say ignoresList no
fi

if [ -n "$listen_name" ]; then
  beside_server getent ahosts "$listen_name" 2>/dev/null </dev/null | awk '{ print "resolved=" $1 }'
fi

# The IPv4 addresses and the listening sockets (state 0A) in the network of the server.
awk '/32 host LOCAL/ { print "own=" last } { last = $2 }' "/proc/$pid/net/fib_trie" 2>/dev/null
cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | awk '$4 == "0A" { print "listening=" $2 }'
