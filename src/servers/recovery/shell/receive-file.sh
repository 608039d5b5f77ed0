# Stores one new snapshot or log. end-copy.sh finds out whether it is complete.

. ./claim.sh

: "${new_name?}" # The name of the file.
: "${source?}"   # What prints its content: `cat` for the standard input, or `file_part` if this host has the backup.

require_claim
text=$({ "$source" >"$(new_path "$new_name")"; } 2>&1) || fail write "$text"
