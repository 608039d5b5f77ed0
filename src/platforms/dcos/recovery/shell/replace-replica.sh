# Replaces or removes the replica of a stopped master, after keep-replica.sh. Safe to repeat. Only renames change the
# replica, so it is never half there.
. ../../../../servers/recovery/shell/claim.sh
. ../../shell/lib/stop-units.sh
. ./replica.sh
: "${checksum?}" # What cksum prints for the tar on the standard input. Empty: the replica is only removed.

require_claim
require_voters_down
[ ! -L "$replica" ] || replica=$(readlink -f "$replica") || fail write "the link $log_name has no target"
draft=${replica%/*}/succession-recovery
text=$({ umask 022 && rm -rf "$draft" && mkdir -p "$draft/new" && chmod 700 "$draft"; } 2>&1) || fail write "$text"
if [ -n "$checksum" ]; then
  text=$({ cat >"$draft/tar"; } 2>&1) || fail write "$text"
  [ "$(cksum <"$draft/tar")" = "$checksum" ] || fail copy-differs "$log_name has another checksum"
  text=$(tar -xf "$draft/tar" -C "$draft/new" 2>&1 && sync 2>&1) || fail write "$text"
fi
[ ! -e "$replica" ] || text=$(mv -T "$replica" "$draft/former" 2>&1) || fail write "$text"
text=$({ mv -T "$draft/new" "$replica" && sync && rm -rf "$draft"; } 2>&1) || fail write "$text"
if [ -n "$checksum" ]; then say did "has the new $log_name"; else say did "has an empty $log_name"; fi
