# Enables and starts a server that has the data of the recovery.

. ./claim.sh
. ../../shell/service.sh

require_claim
[ "$(cat "$stamp_file" 2>/dev/null)" = "$run/1" ] || fail no-copy "$data/version-2"
enable_server
alive || start_server
