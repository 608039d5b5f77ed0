# Functions that delete snapshots and transaction logs. The caller sets `data` and `log` to dataDir and dataLogDir.

# shellcheck disable=SC2154 # The caller sets them.

# Deletes all snapshots and transaction logs. If version-2 is a link to another disk, the link stays.
remove_data() {
  for folder in "$data/version-2" "$log/version-2"; do
    rm -rf "${folder:?}"/* || return 1
    [ -L "$folder" ] || rm -rf "$folder" || return 1
  done
  rm -f "$data/initialize"
}

# Deletes the same files, but keeps the version-2 folders with their owners and modes. Of a link to a file, only the link goes.
remove_data_files() {
  for folder in "$data/version-2" "$log/version-2"; do
    [ ! -d "$folder" ] || { find "$folder/" -maxdepth 1 ! -type d -exec rm -f {} + && sync "$folder/"; } || return 1
  done
  rm -f "$data/initialize"
}
