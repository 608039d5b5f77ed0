# Prints `missing` for each of the paths that does not exist on this host. Read-only.

. ../../../../servers/host/shell/output.sh
: "${paths?}" # A list.

eval "set -- $paths"
for path do
  [ -e "$path" ] || say missing "$path"
done
