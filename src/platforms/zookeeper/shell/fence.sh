# The action `fence`: makes sure that a stopped server stays down, also after a reboot.

. ./service.sh

fence_server
