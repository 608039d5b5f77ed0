# Stores one new snapshot or log. end-copy.sh compares it with its source.

. ./claim.sh
. ./store-bytes.sh

: "${new_name?}" # The name of the file.
: "${source?}"   # What prints its content: `cat` for the standard input, or `file_rest` if this host has the backup.

require_claim
store_bytes "$(new_path "$new_name")" "$source"
