# Prints where the files of a server would be kept, and the free space there. Read-only. `keepingSchema` in
# decide-retention.ts explains each key. The caller sets `data`, `log` and `stamp_file`.
# shellcheck disable=SC2154 # The caller sets them.

. ./keep-or-delete.sh
. ../../../host/shell/space.sh

name=$(disk_name)
say name "$name"
say stamp "$(cat "$stamp_file" 2>/dev/null)"
say snapshots "$(space_of "$data/version-2")"
say logs "$(space_of "$log/version-2")"
say keptSnapshots "$(space_of "$(kept_place "$data" "$name")")"
say keptLogs "$(space_of "$(kept_place "$log" "$name")")"
