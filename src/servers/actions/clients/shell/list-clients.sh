# Lists the connections of a server's clients. Changes nothing, and prints nothing for a stopped server.
# Prints `client=END` for the remote end of each connection, and `tunnel=END` for the local end of each SSH
# tunnel of Succession itself. END is as in /proc/net/tcp: 0100007F:08A5 is 127.0.0.1:2213.
#
# The columns of /proc/net/tcp: 2 local end, 3 remote end, 4 state (01 is established), 8 account, 10 inode.

. ../../../member/shell/host.sh
: "${client_port?}" # The client port in the cluster file.

# Reads the output of `ls -l /proc/PID/fd`, and prints the inode of each socket.
socket_inodes() { sed -n 's/.*socket:\[\([0-9]*\)\]$/\1/p'; }

alive || exit 0
# Only the output counts, because `ls` also fails when a connection ends meanwhile.
sockets=$(ls -l "/proc/$pid/fd" 2>/dev/null)
[ -n "$sockets" ] || fail sockets "can't read /proc/$pid/fd"
# The cluster file names one port. zoo.cfg can have a second one, for clients with or without TLS.
ports=$(sed -n 's/^[[:space:]]*\(secureC\)*c*lientPort[[:space:]]*[=:[:space:]][[:space:]]*\([0-9][0-9]*\)[[:space:]]*$/\2/p' "$configuration" 2>/dev/null)
# shellcheck disable=SC2086 # Each port is a word.
hex_ports=$(printf '%04X ' "$client_port" $ports)
# /proc/PID/net is the network that the process sees, also in a container. Several servers can share a
# network, so a connection counts only if its socket belongs to this process.
# The kernel can print a socket twice if other connections begin while its table is read.
{
  printf '%s\n' "$sockets" | socket_inodes
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null
} | awk -v ports="$hex_ports" 'NF == 1 { own[$1] = 1; next }
  $4 == "01" && ($10 in own) && index(ports, substr($2, length($2) - 3)) && !seen[$10]++ { print "client=" $3 }'

# Our tunnels belong to the sshd that has started this script, which is one of the script's ancestors.
sshd=$$
while [ "${sshd:-0}" -gt 1 ] && ! grep -qs '^sshd' "/proc/$sshd/comm"; do
  sshd=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$sshd/status" 2>/dev/null)
done
[ "${sshd:-0}" -gt 1 ] || exit 0
# Only root can read which sockets sshd has. For another account, the tunnels are those sockets of the account
# that none of its readable processes has.
if [ -r "/proc/$sshd/fd" ]; then
  account='' folders=/proc/$sshd/fd
else
  account=$(id -u) folders='/proc/[0-9]*/fd'
fi
{
  # shellcheck disable=SC2012,SC2086 # `folders` is a pattern, and only `ls -l` shows the targets of links.
  ls -l $folders 2>/dev/null | socket_inodes
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null
} | awk -v account="$account" 'NF == 1 { listed[$1] = 1; next }
  $4 == "01" && (account == "" ? ($10 in listed) : ($8 == account && !($10 in listed))) { print "tunnel=" $2 }'
