# Prints the bytes of a snapshot or log that a server needs.

: "${file?}" # The path on the host.
: "${from?}" # The place of the first byte. In a log, that is the first byte of a record.
: "${to?}"   # The place behind the last byte.
: "${arrived?}" # So many bytes of the copy have arrived already.

# A log gets a new header, because its own can be damaged: "ZKLG", the version 2, and the database id 0.
file_part() {
  case $from in
    0 | 16)
      if [ "$from" = 0 ] || [ "$(head -c 8 "$file" | base64)" = WktMRwAAAAI= ]; then
        head -c "$to" "$file"
        return
      fi
      ;;
  esac
  printf 'ZKLG\0\0\0\2\0\0\0\0\0\0\0\0'
  tail -c "+$((from + 1))" "$file" 2>/dev/null | head -c "$((to - from))"
}

file_rest() {
  if [ "$arrived" = 0 ]; then file_part; else file_part | tail -c "+$((arrived + 1))"; fi
}
