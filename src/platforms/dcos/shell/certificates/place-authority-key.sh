# Writes the private key of the operator's certificate authority from the standard input to a file that only
# root can read. Safe to repeat: the file gets its name only when it is complete.

. ../../../../servers/host/shell/output.sh
: "${key_file?}" # The path of the key.

folder=${key_file%/*}
# Services of DC/OS run as other users, and must be able to enter the folders above this one.
(umask 022 && mkdir -p "$folder") || exit 20
chmod 700 "$folder" || exit 20

(umask 077 && cat >"$key_file.new") &&
  [ -s "$key_file.new" ] &&
  chown 0:0 "$key_file.new" &&
  mv -f "$key_file.new" "$key_file" &&
  sync "$key_file"
