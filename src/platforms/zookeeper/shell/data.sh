# Functions that wipe the disk of a member, or move snapshots and transaction logs onto it.

. ../../../servers/host/shell/server.sh
. ../../../servers/member/shell/host.sh
. ../../../servers/member/shell/second-server.sh
. ../../../servers/actions/shell/files.sh
. ./service.sh
. ../../../servers/storage/retention/shell/keep-or-delete.sh

: "${freed?}" # The name of the files that may be deleted: see `empty_disk`. Empty: none.

# wipe_disk FREED: also removes the empty version-2 folders, so that new ones get the right owner. A link stays.
wipe_disk() {
  empty_disk "$1"
  rmdir "$data/version-2" "$log/version-2" 2>/dev/null
  sync
}

# Deletes the dynamic files that the server wrote itself at earlier reconfigurations.
remove_former_lists() {
  text=$(rm -f "$configuration".dynamic.* 2>&1) || fail write "$text"
}

# end_second STAMP: kills the second server, if there is one, and waits at most 30 s for its end. Sets
# `has_copy` to yes if its copy of the data is complete and has this stamp. An empty STAMP matches no copy.
#
# Its stamp is deleted first. If this script is then killed, no later script trusts the copy.
end_second() {
  has_copy=no
  [ -d "$second" ] || return 0
  stamp_of_copy=$(second_stamp)
  rm -f "$second/succession.stamp"
  tries=0
  while second_alive; do
    [ "$tries" -lt 300 ] || fail still-running "$second_pid"
    kill -9 "$second_pid" 2>/dev/null
    tries=$((tries + 1))
    sleep 0.1
  done
  case $(second_epoch) in
    '' | 0) ;;
    *) if [ -n "$1" ] && [ "$stamp_of_copy" = "$1" ]; then has_copy=yes; fi ;;
  esac
}

# Deletes the files of a second server that has ended.
remove_second() {
  text=$(rm -rf "$second" "$second_log" 2>&1) || fail write "$text"
}

# Moves the data and the myid of the second server to the member's empty folders. The disk is then like that
# of any other seed.
take_copy() {
  make_folder "$data/version-2" "$data_owner"
  make_folder "$log/version-2" "$log_owner"
  for folder in "$second" "$second_log"; do
    text=$(find "$folder/version-2" -type f -exec mv -t "${folder%/*}/version-2" {} + 2>&1) ||
      fail write "$text"
  done
  text=$(mv "$second/myid" "$data/myid" 2>&1 && sync) || fail write "$text"
  say did "took over the data that the second server has copied"
}

# Whether the process `pid` ends within 10 s.
ends_by_itself() {
  watched=$pid
  watch_until=$(($(date +%s) + 10))
  while alive && [ "$pid" = "$watched" ]; do
    [ "$(date +%s)" -lt "$watch_until" ] || return 1
    sleep 0.2
  done
}

# prepare_disk LEFTOVERS: makes the disk ready for the first start of a new member, and stamps it. LEFTOVERS
# says what happens to data without the stamp of this action: `wipe` removes them, `refuse` ends the script.
#
# The new stamp is written after the wipe and before the first start. So data without it never come from
# this action, and a repeated action never wipes data that have it. The former stamp is deleted before the
# data, because an interrupted wipe must not leave it beside half of them.
prepare_disk() {
  ! has_stamp || return 0
  # A service manager can start a damaged member again and again. Each such process ends by itself, and
  # `stop_server` prevents the next one. A process that lasts can be in use, so it is never stopped here.
  if alive; then
    { [ "$1" = wipe ] && ends_by_itself; } || fail installed-otherwise "$pid"
  fi
  [ "$1" != wipe ] || stop_server >/dev/null
  end_second "$(decode "$stamp")"
  if has_data; then
    # `entry` is the file that `has_data` has found. It can be in `data` or in `log`.
    [ "$1" = wipe ] || fail leftovers "${entry%/*}"
    text=$(rm -f "$stamp_file" 2>&1) || fail write "$text"
    wipe_disk "$freed"
    text=$(rm -f "$data/myid" 2>&1) || fail write "$text"
    say did "wiped $data"
  fi
  # With zookeeper.datadir.autocreate=false, a server does not create version-2 itself.
  make_folder "$data/version-2" "$data_owner"
  make_folder "$log/version-2" "$log_owner"
  for file in "$configuration" ${dynamic:+"$dynamic"}; do
    make_folder "$(dirname "$file")" "$configuration_folder_owner"
  done
  remove_former_lists
  [ "$has_copy" = no ] || take_copy
  remove_second
  write_file "$stamp_file" "$stamp"
}
