# The action `stop`: stops a server that will start again later.

. ./service.sh

stop_server
