# Stores one new snapshot or log. end-copy.sh finds out whether it is complete.
# Standard input: the content of the file, unless this host has the backup itself.

. ./claim.sh
. ../../../health/disk/shell/used-bytes.sh

: "${name?}"          # The name of the file.
: "${own_subfolder?}" # The folder of the backup below dataDir and dataLogDir. Empty if another host has it.

require_claim
target=$(new_path "$name")
if [ -z "$own_subfolder" ]; then
  text=$({ cat >"$target"; } 2>&1) || fail write "$text"
  exit 0
fi
case $name in
  log.*) file=$log/$own_subfolder/version-2/$name ;;
  *) file=$data/$own_subfolder/version-2/$name ;;
esac
text=$({ cp "$file" "$target" && chmod u+w "$target" && truncate -s "$(used_bytes "$file")" "$target"; } 2>&1) ||
  fail write "$text"
