# Prints whether the running server could write its own configuration. Read-only.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/member/shell/as-server.sh

: "${seen_path?}" # zoo.cfg, as the server sees it.

obstacle=unknown
if [ "$configuration" != "$seen_path" ]; then
  obstacle=container
elif alive && find_account; then
  folder=$(dirname "$seen_path")
  # shellcheck disable=SC2016 # The shell of the server's account expands it.
  obstacle=$(as_server 'if [ -w "$1" ]; then echo none; else echo rights; fi' "$folder" </dev/null 2>/dev/null)
  # A unit of systemd can have mounts of its own (ProtectSystem). The last of the longest mount points counts.
  mount=$(awk -v path="$(cd "$folder" 2>/dev/null && pwd -P || printf %s "$folder")/" -v file="$seen_path" '
    $5 == file { print "file"; found = 1; exit }
    index(path, $5 == "/" ? "/" : $5 "/") == 1 && length($5) >= longest { longest = length($5); options = $6 }
    END { if (!found && options ~ /^ro/) print "read-only" }' "/proc/$pid/mountinfo" 2>/dev/null)
  obstacle=${mount:-${obstacle:-unknown}}
fi
say obstacle "$obstacle"
