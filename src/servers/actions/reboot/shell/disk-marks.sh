# Functions that tell after a reboot whether the server has the same disks as before. The script before this one
# sets `data`, `log`, `stamp_file` and `reboot_file`.
#
# A disk that the boot has not mounted looks like an empty folder. If the boot has started the server, it has even
# created version-2 and a log there. So each version-2 gets a mark before the reboot. The mark is an empty, hidden
# folder, which neither ZooKeeper nor a backup takes for data.

# shellcheck disable=SC2154 # See above.

. ../../../host/shell/output.sh

disk_mark=version-2/.succession.reboot

# Call it before `reboot_file` is written. The file `.marked` has the present stamp. So the marks count until a
# step gives the disk another stamp, as a rebuild or a recovery does.
mark_disks() {
  [ -d "$data/version-2" ] && [ -d "$log/version-2" ] || return 0
  text=$({
    mkdir -p "$data/$disk_mark" "$log/$disk_mark" && echo "stamp $(cat "$stamp_file" 2>/dev/null)" >"$reboot_file.marked"
  } 2>&1) || fail write "$text"
}

has_marks() {
  [ -e "$reboot_file.marked" ] && [ "$(cat "$reboot_file.marked")" = "stamp $(cat "$stamp_file" 2>/dev/null)" ]
}

# Succeeds if a disk is missing after the reboot, and sets `missing_folder`.
lacks_disk() {
  missing_folder=$data
  [ -e "$reboot_file" ] || return 0
  # An earlier release has made no marks.
  if has_marks; then expected=$disk_mark; else expected=version-2; fi
  for missing_folder in "$data" "$log"; do
    [ -d "$missing_folder/$expected" ] || return 0
  done
  return 1
}

# The file goes first, so that a repetition does not miss the marks.
remove_marks() {
  rm -f "$reboot_file.marked"
  rmdir "$data/$disk_mark" "$log/$disk_mark" 2>/dev/null || :
}

# For the start of a stopped server by another step, such as the rollback of a reboot.
require_marked_disks() {
  has_marks || return 0
  [ ! -e "$reboot_file" ] || ! lacks_disk || fail not-mounted "$missing_folder"
  remove_marks
}
