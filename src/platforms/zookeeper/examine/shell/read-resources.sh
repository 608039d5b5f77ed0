# Reads what a run needs on a host: folders, space, programs, rights, the server's account and Java.
# Read-only. `answerSchema` in read-resources.ts explains each key.

. ../../../../servers/member/shell/host.sh
. ../../../../servers/member/discover/shell/find-boot.sh
. ../../../../servers/member/shell/as-server.sh
. ../../../../servers/host/shell/space.sh
: "${account?}"       # The account that runs the other members' servers. Empty if it is not known.
: "${programs?}"      # The programs of the service commands, as words of a shell.
: "${units?}"         # A list of the systemd units that the service commands name.
: "${ready_command?}" # `commands.ready` of the cluster file.
: "${is_by_hand?}"    # yes if no service manager starts the server.

yes_if() { if "$@" >/dev/null 2>&1; then echo yes; else echo no; fi; }

# opens FOLDER
# Fails if the server's account can't write into the folder. Tries it as that account, if this script can act as it.
# A container has the account of its image, whichever account runs the other members.
opens() {
  [ -n "$account" ] && [ "$account" != root ] && [ -z "$container_name" ] || return 0
  tried=
  if [ -d "$1" ] && find_named_account "$account"; then
    # This link leads to the folder without those above it, which only root can enter for the volume of a container.
    # shellcheck disable=SC2016 # The shell of that account expands it.
    tried=$(as_account '[ -e "$1" ] || exit; [ -w "$1" ] && [ -x "$1" ] && echo yes || echo no' /proc/self/fd/0 <"$1")
  fi
  if [ -n "$tried" ]; then [ "$tried" = yes ]; else mode_opens "$1"; fi
}

# mode_opens FOLDER
# Succeeds if the mode lets the server's account write: as the owner, by its group, or like everybody. Also succeeds
# for a folder with an access list, which ls marks with a plus: there the mode proves nothing.
mode_opens() {
  case $(ls -ldL "$1") in ??????????+*) return 0 ;; esac
  mode=$(stat -L -c %a "$1")
  case $mode in *[2367]) return 0 ;; esac
  [ "$(stat -L -c %U "$1")" != "$account" ] || return 0
  case $mode in *[2367]?) ;; *) return 1 ;; esac
  id -Gn "$account" 2>/dev/null | tr ' ' '\n' | grep -qxF "$(stat -L -c %G "$1")"
}

# say_place KEY FOLDER
# Describes the folder, or the nearest one above it that exists:
#   EXISTS WRITABLE_FOR_US WRITABLE_FOR_THE_SERVER OWNER, and what `space_of` prints
say_place() {
  folder=$2; exists=yes
  until [ -e "$folder" ]; do folder=$(dirname "$folder"); exists=no; done
  say "$1" "$exists $(yes_if test -d "$folder" -a -w "$folder") $(yes_if opens "$folder") $(stat -L -c %U "$folder") $(space_of "$folder")"
}

say user "$(id -un)"
# If zoo.cfg is a link, the run replaces the file that it leads to.
say_place configuration "$(dirname "$(readlink -f "$configuration" || echo "$configuration")")"
say_place data "$data"
say_place log "$log"

missing=
eval "set -- base64 mktemp readlink stat $programs"
for program do
  command -v "$program" >/dev/null 2>&1 || missing="$missing|$program"
done
eval "set -- $units"
for unit do
  systemctl cat "$unit" >/dev/null 2>&1 || missing="$missing|$unit"
done
say missing "$missing"

unready=$(become_command "$ready_command" 2>&1 </dev/null) && unready=
say unready "$unready"

if [ -n "$container_name" ]; then
  # The image has the account and the Java.
  say account ''
  say hasAccount yes
  say hasJava yes
else
  java=
  if alive; then
    say account "$(stat -c %U "/proc/$pid" 2>/dev/null)"
    java=$(readlink "/proc/$pid/exe" 2>/dev/null)
  else
    say account ''
  fi
  say hasAccount "$(yes_if test -z "$account" -o -n "$(id -u "$account" 2>/dev/null)")"
  # shellcheck disable=SC2012 # ls leaves out the paths that do not exist.
  case $java in
    */java) ;;
    *) java=$(command -v java || ls -d "${JAVA_HOME:-/none}/bin/java" /usr/lib/jvm/*/bin/java /usr/java/*/bin/java /opt/*/bin/java 2>/dev/null | head -n 1) ;;
  esac
  say hasJava "$(yes_if test -x "$java")"
fi

say restarts "$(boot_lines | tr '\n' '|')"
if [ "$is_by_hand" = yes ]; then say boots "$({ boot_services "$configuration"; boot_files; } | tr '\n' '|')"
else say boots ''
fi
say snapshotBytes "$(find "$data/version-2/" -name 'snapshot.*' -exec stat -c %s {} + 2>/dev/null | sort -n | tail -n 1 | grep . || echo 0)"
# A file that also has a name in a backup frees nothing.
for folder in "$data" "$log"; do
  if device=$(stat -L -c %d "$folder/version-2" 2>/dev/null); then
    say ownFiles "$device $(find "$folder/version-2/" -maxdepth 1 -type f -exec stat -c '%h %b %B' {} + 2>/dev/null |
      awk '$1 == 1 { sum += $2 * $3 } END { printf "%.0f", sum }')"
  fi
  [ "$log" != "$data" ] || break
done
say_backups "$data"
