# Gives a server a new process, and changes no file.
#
# The stop prints nothing at once. After a lost connection, output would end the script with SIGPIPE before the start.

. ./service.sh

said=$(stop_server) || {
  status=$?
  printf '%s\n' "$said"
  exit "$status"
}
start_server
