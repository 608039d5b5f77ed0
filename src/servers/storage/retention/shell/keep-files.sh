# Keeps the snapshots and logs of a server before a step empties its disk or starts it. Safe to repeat.
# shellcheck disable=SC2154 # The caller sets `data` and `log`.

. ./keep-or-delete.sh

: "${disk?}"     # What `disk_name` has printed.
: "${how?}"      # link or copy.
: "${given_up?}" # Names the history that the operator has given up. Empty: none.

# After a lost connection, an earlier script can still work on the same folders.
if command -v flock >/dev/null 2>&1 && [ -r "$data" ]; then
  exec 9<"$data"
  flock -w 100 9 || fail 'an earlier script of Succession still runs'
fi
keep_disk "$disk" "$how"
[ -z "$given_up" ] || text=$({ echo "$given_up" >"$(kept_place "$data" "$disk")/$given_up_mark"; } 2>&1) || fail write "$text"
