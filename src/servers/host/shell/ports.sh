# Finds out whether this host can connect to TCP ports of another one.

. ./output.sh

# port_state ADDRESS PORT
# Prints one word:
#   open        a program accepts the connection
#   refused     no program listens, or a firewall resets the connection
#   silent      no answer within 3 s, or a firewall answers "no route to host"
#   unresolved  this host finds no address for the name
#   unknown     this host can't measure, for example because it has no curl
# 3 s allow for a lost first packet, which Linux sends again after 1 s. A name can have an IPv6 address that
# this host has no route to. If another address of the name refuses, the port is `refused`.
#
# The function uses curl because the bash of CoreOS has no /dev/tcp. curl prints the port of its own end only
# when it has connected. Because the cipher does not exist, curl closes the connection before it sends a
# byte, so no server waits for the rest of a message. Seen with curl 7.29 (NSS), 7.57, 7.88 and 8.23
# (OpenSSL). curl with GnuTLS ignores the cipher: an open port that does not answer then takes the whole 3 s.
port_state() {
  case $1 in *:*) set -- "[$1]" "$2" ;; esac
  text=$(LC_ALL=C curl -q -s -v --noproxy '*' -m 3 --ciphers none-such -o /dev/null \
    -w 'own port %{local_port}' "https://$1:$2/" 2>&1 </dev/null)
  # curl's exit status: 6 is "can't resolve", 7 is "can't connect", 28 is "time is over".
  case $?:$text in
    *'own port '[1-9]*) echo open ;;
    6:* | 28:*'esolving timed out'*) echo unresolved ;;
    7:*' refused'*) echo refused ;;
    7:* | 28:*) echo silent ;;
    *) echo unknown ;;
  esac
}

# say_ports ADDRESS PORT...
# Tries all ports at the same time, and prints a line such as 2181=refused for each.
say_ports() {
  {
    address=$1
    shift
    for port do say "$port" "$(port_state "$address" "$port")" & done
    wait
  } | sort
}

# address_in PROGRAM CONTAINER NAME
# Prints the first address of NAME as the container resolves it. The status is that of getent: 2 if the name has no address.
address_in() {
  found=$("$1" exec "$2" getent ahosts "$3" 2>/dev/null </dev/null) && printf '%s\n' "${found%%[[:space:]]*}"
}
