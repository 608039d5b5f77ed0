# Runs commands as the running server would: with its account and groups, and in its container.
# The caller sets `pid`, and for a server in a container `container_program` and `container_name`.

# shellcheck disable=SC2154 # The caller sets them.

. ../../host/shell/server.sh

# Sets `uid`, `gid` and `groups` to those of the server. Fails if this script can't act as that account.
find_account() {
  # shellcheck disable=SC2046 # Each number becomes one argument. The fifth field is the id for files.
  set -- $(awk '$1 == "Uid:" || $1 == "Gid:" { print $5 } $1 == "Groups:" { $1 = ""; print }' "/proc/$pid/status" 2>/dev/null)
  [ $# -ge 2 ] || return 1
  uid=$1 gid=$2
  shift
  groups=$(printf '%s,' "$@")
  can_act || [ -n "${container_name-}" ]
}

# find_named_account NAME: like `find_account`, for a server that does not run yet.
find_named_account() {
  uid=$(id -u "$1" 2>/dev/null) && gid=$(id -g "$1") || return 1
  groups=$(id -G "$1" | tr ' ' ,)
  can_act
}

# Whether `as_account` works for the account `uid`.
can_act() {
  own_uid=$(id -u)
  [ "$own_uid" = "$uid" ] || { [ "$own_uid" = 0 ] && command -v chroot >/dev/null; }
}

# id_in_container ID uid_map|gid_map: prints the number that the server's container has for an id of the host.
id_in_container() {
  awk -v id="$1" '$2 <= id && id < $2 + $3 { print $1 + id - $2 }' "/proc/$pid/$2"
}

# as_server SCRIPT ARGUMENT...: call `find_account` first.
as_server() {
  server_script=$1
  shift
  if [ -n "${container_name-}" ]; then
    "$container_program" exec -i -u "$(id_in_container "$uid" uid_map):$(id_in_container "$gid" gid_map)" \
      "$container_name" sh -c "$server_script" sh "$@"
  else
    as_account "$server_script" "$@"
  fi
}

# as_account SCRIPT ARGUMENT...: like `as_server`, but always on the host.
# `chroot /` only changes the account. Unlike runuser it takes the groups of the process, and logs no login.
as_account() {
  server_script=$1
  shift
  if [ "$own_uid" = "$uid" ]; then
    sh -c "$server_script" sh "$@"
  else
    chroot --userspec="+$uid:+$gid" --groups="${groups%,}" / /bin/sh -c "$server_script" sh "$@"
  fi
}
