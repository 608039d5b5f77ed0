# Deletes one backup or kept disk. It gets another name first, so that no command takes half of it for a whole one.
# After a kill, the catalogue has the rest as an incomplete copy.
# shellcheck disable=SC2154 # The caller sets `data` and `log`.

. ./catalogue.sh

: "${copy_name?}" # Its name in the catalogue.
: "${recovery?}"  # The recovery that had marked the host when the catalogue was read, or empty.

# A script that keeps a disk has the same lock.
if command -v flock >/dev/null 2>&1 && [ -r "$data" ]; then
  exec 9<"$data"
  flock -w 100 9 || fail 'another script of Succession still works on this disk'
fi
[ "$(cat "$data/succession.recovery" 2>/dev/null)" = "$recovery" ] || fail 'a recovery has begun or ended on this host'

# Somebody can have restored the copy with a link.
refuse_used() {
  [ -d "$1/$copy_name" ] || return 0
  real_copy=$(readlink -f "$1/$copy_name")
  for used in "$data/version-2" "$log/version-2" "$data/version-2"/* "$log/version-2"/*; do
    [ -d "$used" ] || [ -L "$used" ] || continue
    case $(readlink -f "$used")/ in "$real_copy"/*) fail "the server uses these files: $used leads to them" ;; esac
  done
}

rename_copy() {
  [ "$doomed" = "$copy_name" ] || [ ! -d "$1/$copy_name" ] ||
    text=$(rm -rf "${1:?}/$doomed" 2>&1 && mv -T "$1/$copy_name" "$1/$doomed" 2>&1) || fail "can't rename it" "$text"
}

remove_copy() {
  text=$(rm -rf "${1:?}/$doomed" 2>&1) || fail "can't delete all its files" "$text"
}

case ${copy_name:?} in
  *.partial) doomed=$copy_name ;;
  *) doomed=$copy_name.deleted.partial ;;
esac
in_each_root refuse_used
in_each_root rename_copy
in_each_root remove_copy
