# shellcheck shell=bash
# Joins the standard input and output to a port of this pod, until the server closes the connection. It runs in the bash of a
# ZooKeeper image, which zkServer.sh needs too. It waits for its children, because Java as process 1 would not.

: "${port?}"
: "${mark?}" # Printed when the connection is open.

exec 3<>"/dev/tcp/127.0.0.1/$port" || exit
printf %s "$mark"
cat <&0 >&3 &
cat <&3
kill "$!" 2>/dev/null
wait
