# Stops a server. The mark in its myid keeps it down until all servers have the same data, also after a reboot.

. ../../../../servers/recovery/shell/claim.sh
. ../../shell/service.sh
. ../../shell/data.sh
. ../../containers/shell/next-container.sh

: "${is_left_out?}" # yes: the server is not on the new server list, and must stay down for good.

require_claim
block_server
# This image writes myid again, without the mark.
if read_next_container && [ "$image_style" = confluent ]; then run_command disable "$disable_command"; fi
stop_server
end_second ''
remove_second
[ "$is_left_out" = no ] || fence_server
