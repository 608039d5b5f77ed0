# The folder beside a replica in which its successor is prepared.
# shellcheck disable=SC2034 # Other files use the variables.
. ./replica.sh
: "${checksum?}" # What cksum prints for the tar of the new replica. Empty: the replica is only removed.

# Sets `draft` and `draft_tar`. That name has the checksum, so that no copy continues the tar of another replica.
make_draft() {
  [ ! -L "$replica" ] || replica=$(readlink -f "$replica") || fail write "the link $log_name has no target"
  draft=${replica%/*}/succession-recovery
  draft_tar=$draft/${checksum%% *}.tar
  text=$({ umask 022 && mkdir -p "$draft" && chmod 700 "$draft"; } 2>&1) || fail write "$text"
}
