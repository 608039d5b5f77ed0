# The action `retire`: stops an outgoing server. First it appends words to the id in myid (the mark),
# so that ZooKeeper refuses to start again.
#
# If the stop fails, the mark is removed: the server is still a member, and must be able to restart.
# Neither change of myid prints anything. After a lost connection, output would end the script with SIGPIPE
# between the mark and the stop.

. ./service.sh

block_server >/dev/null
(stop_server) || {
  status=$?
  allow_server >/dev/null
  exit "$status"
}
