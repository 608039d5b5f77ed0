# Writes a file of the operator. The standard input has two lines: its SHA-256, and its bytes in base64.
# Never replaces a file. Safe to repeat: the file gets its name only when it is complete.

. ../../../../servers/host/shell/output.sh
: "${file?}"   # The path.
: "${access?}" # `MODE USER GROUP` of the file, then of each folder above it (a list).

# set_access PATH 'MODE USER GROUP'
# The users of DC/OS do not exist before its install, which gives them their folders in /var/lib/dcos
# (`Install.activate` in pkgpanda/__init__.py). Until then root is the owner.
set_access() {
  owner=${2#* }
  chown "${owner%% *}" "$1" 2>/dev/null || say unknownOwners "user ${owner%% *}"
  chown ":${owner#* }" "$1" 2>/dev/null || say unknownOwners "group ${owner#* }"
  chmod "${2%% *}" "$1" || fail "can't set the mode of $1"
}

# make_folder PATH ACCESS...: creates the missing folders down to PATH. A folder can be what protects a secret.
make_folder() (
  folder=$1
  [ ! -d "$folder/" ] || exit 0
  own_access=$2
  shift 2
  make_folder "${folder%/*}" "$@" || exit 20
  # Created with its mode, so that an interruption leaves no folder that services can't enter.
  output=$(mkdir -m "${own_access%% *}" "$folder" 2>&1) || fail "$output"
  set_access "$folder" "$own_access"
)

eval "set -- $access"
file_access=$1
shift
make_folder "${file%/*}" "$@" || exit 20

draft=$file.succession-new
rm -f "$draft"
read -r digest
if ! (umask 077 && base64 -d >"$draft") || [ "$(sha256sum <"$draft")" != "$digest  -" ]; then
  rm -f "$draft"
  fail "can't write the whole of $file"
fi
set_access "$draft" "$file_access"
sync
if [ -e "$file" ] || [ -L "$file" ]; then
  rm -f "$draft"
  fail "$file exists already, but not as the file of the other masters"
fi
mv "$draft" "$file" || fail "can't write $file"
