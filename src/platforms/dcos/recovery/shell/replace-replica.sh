# Replaces or removes the replica of a stopped master, after keep-replica.sh and receive-replica.sh. Only renames
# change the replica, so it is never half there.
. ../../../../servers/recovery/shell/claim.sh
. ../../shell/lib/stop-units.sh
. ./replica-draft.sh

require_claim
require_voters_down
make_draft
text=$({ umask 022 && rm -rf "$draft/new" "$draft/former" && mkdir "$draft/new"; } 2>&1) || fail write "$text"
if [ -n "$checksum" ]; then
  [ "$(cksum <"$draft_tar")" = "$checksum" ] || fail copy-differs "$log_name has another checksum"
  text=$(tar -xf "$draft_tar" -C "$draft/new" 2>&1 && sync 2>&1) || fail write "$text"
fi
[ ! -e "$replica" ] || text=$(mv -T "$replica" "$draft/former" 2>&1) || fail write "$text"
text=$({ mv -T "$draft/new" "$replica" && sync && rm -rf "$draft"; } 2>&1) || fail write "$text"
if [ -n "$checksum" ]; then say did "has the new $log_name"; else say did "has an empty $log_name"; fi
