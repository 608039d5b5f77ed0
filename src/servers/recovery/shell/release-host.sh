# Removes the name of the run from a host, and the new files that no server has got.

. ./claim.sh

[ "$(cat "$claim_file" 2>/dev/null)" = "$run" ] || exit 0
remove_new_files
text=$(rm -f "$claim_file" 2>&1) || fail write "$text"
