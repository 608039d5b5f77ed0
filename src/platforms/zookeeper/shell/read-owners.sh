# Prints the owners and modes of this member's files and folders. A new member gets the same. Read-only.

. ../../../servers/member/shell/host.sh

# say_owner KEY PATH: prints `user:group mode`. If the path does not exist, the value is empty.
say_owner() {
  owner=$(stat -L -c '%U:%G %a' "$2" 2>/dev/null)
  # The user of a container needs no account on the host.
  case $owner in *UNKNOWN*) owner=$(stat -L -c '%u:%g %a' "$2") ;; esac
  say "$1" "$owner"
}

say_owner configurationFolder "$(dirname "$configuration")"
say_owner configuration "$configuration"
say_owner data "$data"
say_owner log "$log"
