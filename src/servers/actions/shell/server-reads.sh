# Finds out whether the running server, whose process is `pid`, could read a file at its next start.

. ../../member/shell/host.sh
. ../../member/shell/as-server.sh

# server_reads FILE FORMER: status 1 only if it is certain that the server can't read FILE, which replaces FORMER.
# Only the file counts: the server has entered the folders above it before.
server_reads() (
  # The bits 2 and 4 are the capabilities that let root read every file.
  case $(sed -n 's/^CapEff:.*\(.\)$/\1/p' "/proc/$pid/status" 2>/dev/null) in
    0 | 1 | 8 | 9) ;;
    *) exit 0 ;;
  esac
  # FILE is on the host, where the server's account has the numbers that /proc shows.
  unset container_name
  if find_account; then
    # This link leads to the file without its folders, which only root can enter for the volume of a container.
    [ "$(as_server '[ ! -e /proc/self/fd/0 ] || [ -r /proc/self/fd/0 ] || echo no' <"$1" 2>/dev/null)" != no ]
  else
    ! loses_access "$1" "$2"
  fi
)

# loses_access FILE FORMER: for an account that can't act as the server. Such an account can't keep the owner of a
# file either. Succeeds if the server was the owner or in the group of FORMER, and the mode of FILE does not help.
loses_access() {
  [ -e "$2" ] || return 1
  # shellcheck disable=SC2046 # Each field becomes one argument.
  set -- $(stat -c '%u %g %a' "$1" "$2")
  case $3 in *[4567]) return 1 ;; esac
  if has_group "$2"; then
    case $3 in *[4567]?) return 1 ;; esac
  fi
  { [ "$4" = "$uid" ] && [ "$1" != "$uid" ]; } || { has_group "$5" && [ "$2" != "$5" ]; }
}

# has_group ID
has_group() {
  case ,$groups in *",$1,"*) ;; *) false ;; esac
}

# Like `server_reads`, for a zoo.cfg that only the container has.
container_reads() (
  find_account || exit 0
  # shellcheck disable=SC2016 # The shell in the container expands it.
  [ "$(as_server '[ -r "$1" ] || echo no' "$path_in_container" </dev/null 2>/dev/null)" != no ]
)
