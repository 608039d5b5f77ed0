# Prints the errors in the log of a server that does not serve, and the sockets that listen in its network.
# Read-only. The caller sets `pid`, `text` to the end of the log, and `log_source` to where that was found.

# shellcheck disable=SC2154 # The caller sets them.

. ../../host/shell/log-errors.sh

[ -z "$text" ] || say logSource "$log_source"
printf '%s\n' "$text" | log_errors | tail -n 40 | sed 's/^/error=/'
# The state 0A is LISTEN.
[ -z "$pid" ] || cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | awk '$4 == "0A" { print "listens=" $2 }'
