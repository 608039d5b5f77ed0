# Ends the hold of a master that has the data of the recovery. Safe to repeat.
. ../../shell/lib/master.sh
. ../../../../servers/recovery/shell/claim.sh
. ../../shell/lib/stop-units.sh

require_claim
[ "$(cat "$stamp_file" 2>/dev/null)" = "$run/1" ] || fail no-copy "$data/version-2"
remove_hold
