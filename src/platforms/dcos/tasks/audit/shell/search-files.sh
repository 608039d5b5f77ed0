# Defines search_files, which searches files for hard-coded addresses. It changes nothing but a temporary
# folder, and prints these keys for audit-findings.ts:
#
#   hits        one line FILE:LINE:ADDRESS for each match
#   files       the number of searched files
#   find, grep  the exit statuses of the two commands
#   errors      their first message
#   status      the exit status of the whole search; 124 after the time limit

. ../../../../../servers/host/shell/output.sh
: "${match_script?}" # The text of match-addresses.sh, with its inputs.
: "${limit_s?}"      # The time limit of the search.

search_files() {
  export LC_ALL=C
  folder=$(mktemp -d) || exit 20
  timeout "$limit_s" sh -c "$match_script" sh "$folder" </dev/null 2>>"$folder/errors"
  status=$?
  say64 hits <"$folder/hits"
  say files "$(tr -cd '\000' <"$folder/list" | wc -c)"
  say find "$(cat "$folder/find")"
  say grep "$(cat "$folder/grep")"
  # A missing file is no error: not every host has every folder.
  say errors "$(grep -v 'No such file or directory$' "$folder/errors" | head -n 1 | cut -c 1-200)"
  say status "$status"
  rm -rf "$folder"
}
