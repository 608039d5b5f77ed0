# Closes the connections of the clients of a leader that a reconfiguration has removed.

. ../../../servers/member/shell/connections.sh

: "${client_port?}"

! find_connections "$client_port" || close_connections
