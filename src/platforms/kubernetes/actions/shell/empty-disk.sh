# Empties the disk of a member, in a second pod on its claims, while its own pod is held. It can be killed and repeated.

. ../../../../servers/host/shell/output.sh
. ../../../../servers/host/shell/server.sh
. ../../../../servers/storage/retention/shell/keep-or-delete.sh

: "${data?}"      # dataDir.
: "${log?}"       # dataLogDir, or else dataDir.
: "${server_id?}" # For myid.
: "${stamp?}"     # RUN/STAGE. Data beside this stamp are those that the member has copied since.
: "${leftovers?}" # What happens to other data: `wipe` removes them, any other word ends the script.
: "${freed?}"     # The name of the files that may be deleted: see `empty_disk`. Empty: none.

stamp_file=$data/succession.stamp

# put FILE TEXT
put() {
  text=$({ printf '%s\n' "$2" >"$1.succession" && sync "$1.succession" && mv -f "$1.succession" "$1"; } 2>&1) || fail write "$text"
}

[ "$(cat "$stamp_file" 2>/dev/null)" != "$stamp" ] || exit 0
text=$(mkdir -p "$data" 2>&1) || fail write "$text"
# Some images write myid only into an empty folder, which the stamp would prevent. A full disk has the file already.
[ "$(cat "$data/myid" 2>/dev/null)" = "$server_id" ] || put "$data/myid" "$server_id"
if has_data; then
  [ "$leftovers" = wipe ] || fail leftovers "$data"
  text=$(rm -f "$stamp_file" 2>&1) || fail write "$text"
  empty_disk "$freed"
  say did "wiped $data"
fi
put "$stamp_file" "$stamp"
