# Writes a line FROM TO VERSION to the descriptor 3, and then these bytes of a snapshot or log. Read-only.
# The caller has pointed that descriptor to the standard output, and all text to the standard error.

. ../../../host/shell/output.sh
. ./used-bytes.sh

: "${file?}" # The path on the host.
: "${from?}" # The place of the first byte. A negative number counts from `to`.
: "${to?}"   # The place behind the last byte. Empty: the end of the file, without the zeros at the end of a log.
: "${known?}" # Empty, or VERSION CRC BYTES of a copy that continues. The last two are of its last bytes before `from`.

bytes_at() { tail -c "+$(($1 + 1))" "$file" 2>/dev/null | head -c "$2"; }

# A server appends to a log, so its size and time say nothing. The device can change when a pod restarts.
case ${file##*/} in
  log.*) facts=%i ;;
  *) facts=%i:%s:%Y ;;
esac
if ! text=$(head -c 1 "$file" 2>&1 >/dev/null) || ! to=${to:-$(used_bytes "$file")} ||
  ! version=$(stat -L -c "$facts" "$file"); then
  fail read "${text##*: }"
fi
[ "$from" -ge 0 ] || from=$((to + from > 0 ? to + from : 0))
# A server can truncate a log and write other transactions into it, and a new file can get the inode of a deleted one.
if [ -n "$known" ]; then
  [ "$version $(bytes_at "$((from - ${known##* }))" "${known##* }" | cksum)" = "$known" ] || fail changed
fi
echo "$from $to $version" >&3
bytes_at "$from" "$((to - from))" >&3
