# Writes bytes of a snapshot or log to the descriptor 3, and prints how many they must be. Read-only.
# The caller has pointed that descriptor to the standard output, and all text to the standard error.

. ../../host/shell/output.sh
. ./used-bytes.sh

: "${file?}" # The path on the host.
: "${from?}" # The place of the first byte. A negative number counts from `to`.
: "${to?}"   # The place behind the last byte. Empty: the end of the file, without the zeros at the end of a log.

if ! text=$(head -c 1 "$file" 2>&1 >/dev/null) || ! to=${to:-$(used_bytes "$file")}; then
  say bytes 0
  fail read "${text##*: }"
fi
[ "$from" -ge 0 ] || from=$((to + from > 0 ? to + from : 0))
say bytes "$((to - from))"
tail -c "+$((from + 1))" "$file" 2>/dev/null | head -c "$((to - from))" >&3
