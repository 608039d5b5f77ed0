# Removes the private key of the operator's certificate authority from a host that is no master any more.
# Fails if the key is still there afterwards. Safe to repeat.

: "${key_file?}" # The path of the key.

rm -f "$key_file.new"
[ ! -e "$key_file" ] || shred -u "$key_file" 2>/dev/null || rm -f "$key_file"
rmdir "${key_file%/*}" 2>/dev/null
[ ! -e "$key_file" ]
