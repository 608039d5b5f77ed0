# Stores the tar on the standard input beside the replica of a stopped master, for replace-replica.sh.
. ../../../../servers/recovery/shell/claim.sh
. ../../../../servers/recovery/shell/store-bytes.sh
. ./replica-draft.sh

require_claim
make_draft
store_bytes "$draft_tar" cat
