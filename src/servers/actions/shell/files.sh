# Functions that write the files and folders of a server. Each gets its final name last, by a rename. So a
# killed script leaves no half of a file, and no folder with a wrong owner.
#
# A temporary name ends with the process id of its script, because on a busy disk the rename of a killed
# script can still finish while the next script runs.

. ../../host/shell/attributes.sh
. ../../member/shell/host.sh
. ./lock.sh
. ./server-reads.sh
. ./write-copy.sh

: "${dynamic?}" # The path of dynamicConfigFile. Empty if the server list is in zoo.cfg.
# How another member has its files, each as `user:group mode`. Empty if that is not known.
: "${configuration_folder_owner?}"
: "${configuration_owner?}"
: "${data_owner?}"
: "${log_owner?}"

# `write_file` sets it to yes when it changes a file.
changed=no
# yes: `write_file` keeps the modification time of a file.
keep_time=no
# If not empty, `write_file` records this name of a process as outdated before it changes a file.
outdated_process=
# yes: `write_file` fails if the running server could not read the new file.
is_for_server=no

# Prints the standard input in base64, without line breaks.
encode() {
  base64 | tr -d '\n'
}

# decode BASE64
decode() {
  printf %s "$1" | base64 -d
}

# Reads four lines of base64 from the standard input: zoo.cfg, the dynamic file, myid and the stamp. They are
# no inputs at the top of a script, because zoo.cfg can contain passwords.
read_new_files() {
  read -r zoo_cfg
  read -r list
  read -r myid
  # A connection that breaks can cut the input short.
  read -r stamp || fail write 'the new files have not arrived completely'
}

# Whether the disk has the stamp of this action, which an earlier attempt has written.
has_stamp() {
  [ "$(cat "$stamp_file" 2>/dev/null)" = "$(decode "$stamp")" ]
}

# set_owner PATH MEMBER_OWNER: a new file or folder gets the owner of the folder that contains it. If that is
# root, it gets MEMBER_OWNER instead, because the server can run under an account of its own.
set_owner() {
  [ "$(id -u)" = 0 ] || return 0
  above=$(dirname "$1")
  if [ -n "$2" ] && [ "$(stat -L -c %u "$above")" = 0 ] && chown "${2% *}" "$1" 2>/dev/null; then
    chmod "${2##* }" "$1"
    return 0
  fi
  chown --reference="$above" "$1"
  # shellcheck disable=SC3017 # The shells of all supported hosts have -k.
  if [ ! -d "$1" ]; then
    [ -z "$2" ] || chmod "${2##* }" "$1"
  elif [ ! -k "$above" ]; then
    # A folder with the sticky bit, such as /tmp, is open to all accounts, and so no model for a new one.
    chmod --reference="$above" "$1"
  fi
}

# make_folder PATH MEMBER_OWNER: also creates the folders above it.
make_folder() {
  [ ! -d "$1" ] || return 0
  make_folder "$(dirname "$1")" "$2"
  rmdir "$1".succession.* 2>/dev/null
  text=$(mkdir "$1.succession.$$" 2>&1) || fail write "$text"
  set_owner "$1.succession.$$" "$2"
  text=$(mv -T "$1.succession.$$" "$1" 2>&1) || fail write "$text"
}

# fail_unreadable PATH
fail_unreadable() {
  fail write "the server's account $(stat -c %U "/proc/$pid") could not read the new $1, so the server was not stopped"
}

# write_file PATH BASE64 [MEMBER_OWNER]: gives a file this content, unless it has it already. An existing file
# keeps the attributes that `write_like` lists. If PATH is a link, the link stays and its target changes.
write_file() {
  target=$(readlink -f "$1") || fail write "no folder for $1"
  rm -f "$target".succession.*
  if [ -e "$target" ] && [ "$(base64 "$target" 2>/dev/null | tr -d '\n')" = "$2" ]; then
    return 0
  fi
  temporary="$target.succession.$$"
  if [ -e "$target" ]; then
    text=$(write_like "$target" "$temporary" decode "$2" 2>&1) || fail write "$text"
  else
    text=$( { decode "$2" >"$temporary"; } 2>&1) || fail write "$text"
    set_owner "$temporary" "${3:-}"
  fi
  if [ "$is_for_server" = yes ] && ! server_reads "$temporary" "$target"; then
    rm -f "$temporary"
    fail_unreadable "$1"
  fi
  if [ "$keep_time" = yes ] && [ -e "$target" ]; then
    touch -r "$target" "$temporary"
  fi
  if [ -n "$outdated_process" ]; then
    printf %s "$outdated_process" >"$outdated_file"
  fi
  text=$(sync "$temporary" 2>&1 && mv -f "$temporary" "$target" 2>&1 && sync "$(dirname "$target")" 2>&1) ||
    fail write "$text"
  if [ "$1" = "$configuration" ]; then
    text=$(write_copy 2>&1) || fail write "$text"
  fi
  changed=yes
  say did "wrote ${1#"$copy"}"
}

# `write_file` for a file that the server reads at its start. Call `alive` first.
write_server_file() {
  if [ -z "${pid-}" ]; then
    write_file "$@"
  elif [ -n "$copy" ] && [ "$1" = "$configuration" ]; then
    write_file "$@"
    container_reads || fail_unreadable "$path_in_container"
  else
    is_for_server=yes
    write_file "$@"
    is_for_server=no
  fi
}

# Writes the files that `read_new_files` has read, except the stamp. Call `alive` first.
write_new_files() {
  [ -z "$dynamic" ] || write_server_file "$dynamic" "$list" "$configuration_owner"
  write_server_file "$configuration" "$zoo_cfg" "$configuration_owner"
  write_server_file "$data/myid" "$myid"
}

# `write_new_files` before a restart. Afterwards `changed` tells whether one of these files has changed.
#
# A server reads its files only at its start, so a running one is first recorded as outdated. If this script
# is killed before the restart, the run then knows that the process still has the former server list.
write_configuration() {
  # shellcheck disable=SC2034 # The scripts of actions read it.
  changed=no
  if alive; then
    outdated_process=$(process_name "$pid")
  fi
  write_new_files
  outdated_process=
}

# save_configuration_once NAME: keeps zoo.cfg under this name in `data`, for a rollback.
#
# Only the first attempt saves zoo.cfg, because a later one finds the changed file. zoo.cfg can contain
# passwords, so other accounts must not read the saved file.
save_configuration_once() {
  [ ! -e "$data/$1" ] || return 0
  rm -f "$data"/succession.zoo.cfg.*
  (
    umask 077
    write_file "$data/$1" "$(encode <"$configuration")"
  ) || exit
}
