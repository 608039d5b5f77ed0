# Writes the rest of a snapshot or log to the descriptor 3, and prints the checksum of the whole. Read-only.
# The caller has pointed that descriptor to the standard output, and all text to the standard error.

. ../../member/shell/host.sh
. ./file-part.sh

say checksum "$(file_part | cksum)" &
text=$(file_rest 2>&1 >&3) || fail "can't read $file" "$text"
wait
