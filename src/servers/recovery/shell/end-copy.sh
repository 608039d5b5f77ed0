# Compares the new snapshots and logs with the checksums of their source, and waits until the disk has them.

. ./claim.sh

: "${checksums?}" # For each file a word NAME CRC BYTES. The last two are what cksum has printed at the source.

require_claim
eval "set -- $checksums"
for expected do
  name=${expected%% *}
  file=$(new_path "$name")
  sync "$file" &
  found=$(cksum <"$file")
  wait "$!" || fail write "can't write $file to the disk"
  [ "$name $found" = "$expected" ] || fail copy-differs "$name has the checksum and size $found, not ${expected#* }"
done
text=$(touch "$new_snapshots/complete" 2>&1 && sync "$new_snapshots" "$new_logs" 2>&1) || fail write "$text"
