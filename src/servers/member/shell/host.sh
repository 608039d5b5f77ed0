# The start of every script for a plain host or a pod: finds the files and the process of its server.
#
# Afterwards `configuration`, `data` and `log` are paths on the host, also if the server runs in a container.

. ../../host/shell/output.sh
. ../../host/shell/login.sh
. ../../host/shell/server.sh
. ./named-folders.sh

: "${configuration?}"          # The path of zoo.cfg, as the server sees it.
: "${data?}"                   # dataDir, as the server sees it.
: "${log?}"                    # dataLogDir, as the server sees it. Without that setting, the same as `data`.
: "${running?}"                # `commands.running` of the cluster file.
: "${mark?}"                   # The text that follows the id in the myid of a server that must stay down.
: "${container_program?}"      # docker or podman. Empty if the server runs in no container.
: "${container_name?}"         # Empty if the server runs in no container.
: "${container_is_recreated?}" # yes: a service creates the container at each start, so it can be absent.
: "${container_mounts?}"       # For a recreated container: a line CONTAINER_PATH=HOST_PATH for each mount.

# A temporary folder with a copy of zoo.cfg, if only the container has that file. Otherwise empty.
copy=
# The process of the container when this script began, or 0 if it was stopped. Empty if that is not known.
found_pid=

# beside_server COMMAND...: runs the command in the server's container, or on the host if there is none.
beside_server() {
  if [ -n "$container_name" ]; then
    "$container_program" exec "$container_name" "$@"
  else
    "$@"
  fi
}

# on_host PATH: prints where the host has a path of the server. Status 1: only the container has the path.
# If several mounts contain the path, the longest one counts.
on_host() {
  if [ -z "$container_name" ]; then
    printf %s "$1"
    return
  fi
  found=$1
  longest=0
  while IFS='=' read -r mount place; do
    case $1/ in
      "$mount"/*) ;;
      *) continue ;;
    esac
    if [ "${#mount}" -gt "$longest" ]; then
      longest=${#mount}
      found=$place${1#"$mount"}
    fi
  done <<END
$container_mounts
END
  printf %s "$found"
  [ "$longest" -gt 0 ]
}

# Prints the root folder of the running container. To read zoo.cfg there takes a fraction of the time of
# `docker cp`. Status 1 if the folder can't be used: the container has other numbers for its accounts than
# the host, or the path of zoo.cfg contains a link, which would lead to a file of the host.
container_root() {
  root=/proc/${found_pid:-0}/root
  read -r _ first_uid _ 2>/dev/null <"${root%/root}/uid_map" && [ "$first_uid" = 0 ] || return 1
  above=$path_in_container
  while [ -n "$above" ]; do
    [ ! -L "$root$above" ] || return 1
    above=${above%/*}
  done
  printf %s "$root"
}

# Copies zoo.cfg out of the container, which can be stopped, and sets `container_has_file`. If the container lacks
# the file or does not exist, `copy` gets `kept_configuration`, or else nothing.
# shellcheck disable=SC2034 # Other files use it.
read_copy() {
  container_has_file=yes
  [ -n "$copy" ] || return 0
  rm -f "$configuration"
  if root=$(container_root) && cp -a "$root$path_in_container" "$configuration" 2>/dev/null; then
    return 0
  fi
  text=$("$container_program" cp -a "$container_name:$path_in_container" "$configuration" 2>&1) && return 0
  case $text in
    *'o such '* | *'ould not find'* | *'not be found'* | *'does not exist'* | *'marked for removal'*) ;;
    *) fail configuration "$text" ;;
  esac
  container_has_file=no
  # The server's account can write into its data folder, so a link there is not followed.
  [ -L "$kept_configuration" ] || [ ! -r "$kept_configuration" ] ||
    (umask 022; cat "$kept_configuration" >"$configuration")
}

# From here on, `configuration` is a copy of the container's file.
use_copy() {
  [ -n "$copy" ] || copy=$(mktemp -d) || fail write 'no temporary folder'
  trap 'rm -rf "$copy"' EXIT
  configuration=$copy$path_in_container
  mkdir -p "$(dirname "$configuration")"
  read_copy
}

data_in_container=$data
log_in_container=$log

# Sets `data`, `log` and the paths of our own files to those on the host. Call it again after the container or zoo.cfg was replaced.
# shellcheck disable=SC2034 # Other files use these paths.
find_folders() {
  if [ -n "$container_name" ]; then
    if [ "$container_is_recreated" = no ]; then
      format='{{.State.Pid}}{{range .Mounts}}{{println}}{{.Destination}}={{.Source}}{{end}}'
      container_mounts=$("$container_program" inspect -f "$format" "$container_name" 2>/dev/null)
      found_pid=${container_mounts%%[!0-9]*}
    fi
    data=$(on_host "$data_in_container")
    log=$(on_host "$log_in_container")
  else
    follow_moved_folders
  fi
  # Contains RUN/STAGE of the last install or restart on this disk. A wipe deletes it with the data.
  stamp_file=$data/succession.stamp
  # Contains RUN/STAGE and the boot id from before the last reboot that a run has requested.
  reboot_file=$data/succession.reboot
  # Contains the name of the process that ran when a script last changed zoo.cfg or myid. ZooKeeper reads these
  # files only at its start, so that process works with older values than the disk shows.
  outdated_file=$data/succession.outdated
  # Contains a zoo.cfg that only the container has, from a stop to the next start. The container can be deleted meanwhile.
  kept_configuration=$data/succession.container.cfg
}

find_folders
# Scripts change a file in a mounted folder on the host, because there they can replace it atomically. The
# official image has no volume for zoo.cfg, so they work on a copy of that file.
if [ -n "$container_name" ]; then
  path_in_container=$configuration
  configuration=$(on_host "$path_in_container") || use_copy
fi

# Sets `id` to the first line of myid, without a carriage return. Without the file, `id` is empty.
read_id() {
  id=
  [ ! -e "$data/myid" ] || read -r id <"$data/myid"
  case $id in *[!0-9]) id=${id%"$(printf '\r')"} ;; esac
}

# Whether the process `pid` was started after myid got the mark. A supervisor can start a removed server
# again and again. Each such process ends as soon as it reads myid, so it does not count as a running server.
started_after_mark() {
  read_id
  case $id in
    *"$mark") [ "$(cat "$outdated_file" 2>/dev/null)" != "$(process_name "$pid")" ] ;;
    *) false ;;
  esac
}

# find_process TEXT: sets `pid` to the first existing process in the lines of TEXT that have only numbers.
# Other lines can be warnings of the command that printed TEXT.
find_process() {
  # shellcheck disable=SC2046 # Each number becomes one argument.
  case $1 in
    *[!0-9]*) set -- $(printf '%s\n' "$1" | tr -d '\r' | grep -x '[0-9[:blank:]]*') ;;
  esac
  for pid do
    case $pid in
      '' | 0*) continue ;;
    esac
    [ ! -d "/proc/$pid" ] || return 0
    # With the mount option hidepid, /proc lacks the processes of other accounts.
    case $(export LC_ALL=C; kill -0 "$pid" 2>&1) in
      *permitted*) return 0 ;;
    esac
  done
  return 1
}

# refuse_words TEXT: ends the script if `commands.running` prints words instead of a number. A word such as
# "active" does not show that the server is stopped. TEXT has both outputs of the command. Warnings on its
# standard error are harmless, so the command runs once more to tell the two apart.
refuse_words() {
  case $1 in
    *[!0-9[:space:]-]*) ;;
    *) return 0 ;;
  esac
  words=$(become_command "$running" 2>/dev/null </dev/null)
  case $words in
    *[!0-9[:space:]-]*) fail running "commands.running must print the process id, but printed: $words" ;;
  esac
}

# Whether the server runs. Sets `pid` to its process, or empties it. Ends the script if the answer is unknown.
#
# Status 0 of `commands.running` alone does not show that a server runs. For a stopped server,
# `docker inspect -f '{{.State.Pid}}'` and `supervisorctl pid` print 0, and a pid file can name a process
# that has ended.
alive() {
  running_output=$(become_command "$running" 2>&1 </dev/null)
  case $? in
    0)
      if find_process "$running_output"; then
        started_after_mark || return 0
      else
        refuse_words "$running_output"
      fi
      ;;
    1) ;;
    *) fail running "commands.running must exit with 0 or 1, but has exited with $?${running_output:+: $running_output}" ;;
  esac
  pid=
  return 1
}
