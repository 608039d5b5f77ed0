# Finds the end of the transactions in a log. ZooKeeper fills the rest of the file with zeros, up to 64 MB.

# has_content FILE FIRST_BLOCK BLOCKS: whether these blocks of 64 KiB have a byte that is not zero. A part that
# can't be read counts as content, so that no caller takes a damaged log for a short one.
has_content() {
  [ "$({ tail -c "+$(($2 * 65536 + 1))" "$1" || echo unreadable; } 2>/dev/null |
    head -c "$(($3 * 65536))" 2>/dev/null | LC_ALL=C tr -d '\000' 2>/dev/null | head -c 1 | wc -c)" -gt 0 ]
}

# used_bytes FILE: prints the size of a log up to the end of its last block with content, or the size of another file.
used_bytes() {
  file_size=$(stat -L -c %s "$1") || return 1
  case ${1##*/} in
    log.*) ;;
    *) echo "$file_size"; return 0 ;;
  esac
  # All blocks from `high` on are empty, and the block before `low` is not.
  low=0
  high=$(((file_size + 65535) / 65536))
  while [ "$low" -lt "$high" ]; do
    middle=$(((low + high) / 2))
    if has_content "$1" "$middle" "$((high - middle))"; then low=$((middle + 1)); else high=$middle; fi
  done
  echo "$((high * 65536 < file_size ? high * 65536 : file_size))"
}
