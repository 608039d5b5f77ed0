# Creates empty folders for the new snapshots and logs.

. ./claim.sh

require_claim
remove_new_files
text=$(umask 077; mkdir -p "$new_snapshots" "$new_logs" 2>&1) || fail write "$text"
