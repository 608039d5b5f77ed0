# Checks that a new member's host has the files with keys and credentials that its server will read. Changes
# nothing. Prints `file=good`, `file=missing` or `file=closed` for each path, in their order.

. ../../../../servers/member/shell/host.sh
: "${paths?}"   # The paths as the server sees them, as quoted words.
: "${account?}" # The account that runs the other members, or empty.

# Whether the server's account can read a file. Only root with runuser can find out; others assume that it can.
opens() {
  [ -r "$1" ] || return 1
  [ -n "$account" ] && [ "$(id -u)" = 0 ] && id -u "$account" >/dev/null 2>&1 || return 0
  command -v runuser >/dev/null 2>&1 || return 0
  runuser -u "$account" -- test -r "$1"
}

eval "set -- $paths"
for name do
  # A path that is on no volume can be in the image of the container, which this script can't read.
  file=$(on_host "$name") || { say file good; continue; }
  if [ ! -e "$file" ]; then say file missing; elif opens "$file"; then say file good; else say file closed; fi
done
