# Writes one snapshot or log of a backup to the descriptor 3, and prints its checksum. Read-only.
# The caller has pointed that descriptor to the standard output, and all text to the standard error.

. ../../shell/host.sh
. ../../../health/disk/shell/used-bytes.sh

: "${subfolder?}" # The folder of the backup below dataDir and dataLogDir.
: "${name?}"      # The name of the file.

case $name in
  log.*) file=$log/$subfolder/version-2/$name ;;
  *) file=$data/$subfolder/version-2/$name ;;
esac
bytes=$(used_bytes "$file" 2>&1) || fail "can't read $file" "$bytes"
say checksum "$(head -c "$bytes" "$file" | cksum)" &
text=$(head -c "$bytes" "$file" 2>&1 >&3) || fail "can't read $file" "$text"
wait
