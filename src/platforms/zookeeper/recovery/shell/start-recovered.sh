# Enables and starts a server that has the data of the recovery. It reports nothing before `enable` has succeeded.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/recovery/shell/claim.sh
. ../../shell/service.sh

: "${enables?}" # no: the command `enable` has failed, and the server starts without it.

require_claim
[ "$(cat "$stamp_file" 2>/dev/null)" = "$run/1" ] || fail no-copy "$data/version-2"
[ "$enables" = no ] || enable_boot_start
allow_server
alive || start_server
