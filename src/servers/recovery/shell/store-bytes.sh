# Stores a file that can arrive in several attempts. store-file.ts reads what it prints.

. ../../host/shell/output.sh

: "${offset?}" # The place in the file of the first byte that arrives. Empty: only print how many bytes are stored.

write_at_offset() {
  [ "$offset" = 0 ] || dd bs=1 seek="$offset" count=0 conv=notrunc 2>/dev/null || return
  "$@"
}

# store_bytes PATH COMMAND: writes the output of the command into the file, and prints the size of the file.
#
# After a break, the script of an earlier attempt can wait for its input for hours. So it gives up the lock of lock.sh. If
# it gets further bytes, it writes the same bytes to the same places as the present attempt, or into a deleted file.
store_bytes() {
  exec 9<&-
  if [ -n "$offset" ]; then
    [ "$offset" != 0 ] || [ ! -e "$1" ] || text=$(rm -f "$1" 2>&1) || fail write "$text"
    # Within a command substitution, bash 5.2 takes `1<>` for `0<>`.
    text=$({ write_at_offset "$2" 4<>"$1" >&4; } 2>&1) || fail write "$text"
  fi
  say stored "$(stat -c %s "$1" 2>/dev/null || echo 0)"
}
