# Writes the preshared key of the bootstrap CA from the standard input to a file that only root can read, as
# the vendor's Ansible roles do. Safe to repeat: the file gets its name only when it is complete.

. ../../../../servers/host/shell/output.sh
: "${key_file?}" # The path of the key.

# Services of DC/OS run as other users, and must be able to enter the folder.
(umask 022 && mkdir -p "${key_file%/*}") || exit 20
rm -f "$key_file.new"
(umask 077 && cat >"$key_file.new") &&
  [ -s "$key_file.new" ] &&
  sync "$key_file.new" &&
  mv -f "$key_file.new" "$key_file" &&
  sync "${key_file%/*}"
