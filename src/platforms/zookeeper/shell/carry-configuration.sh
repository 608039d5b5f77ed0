# Keeps the lines of a run in the zoo.cfg that the next process reads, whatever the command of --while-stopped does.
# Example: Apache's archive has `conf` inside the folder of the release, and the command points /opt/zookeeper at the next one.
# shellcheck disable=SC2154 # `read_new_files` sets `stamp`.

. ../../../servers/actions/shell/files.sh

: "${set_keys?}"     # The keys that the plan sets. Their values replace those that the command leaves.
: "${default_keys?}" # The keys that keep former defaults. Their lines are added only where the command leaves none.

# The functions of both awk programs. The keys are words with blanks between them.
key_functions='
  function key_of(line) { sub(/^[ \t]+/, "", line); sub(/[ \t\r=:].*/, "", line); return line }
  function is_among(key, keys) { return key != "" && index(" " keys " ", " " key " ") > 0 }'

# Before the command: records the stamp, the folder of zoo.cfg, and our lines. Only the first attempt does, because a
# later one can find the file that the command has left. The lines can contain passwords.
# Sets `recorded`, because the command can move the data folder.
record_configuration() {
  lines_file=$data/succession.lines
  [ "$(head -n 1 "$lines_file" 2>/dev/null)" = "$stamp" ] || (
    umask 077
    write_file "$lines_file" "$({
      printf '%s\n' "$stamp" "$(readlink -f "${configuration%/*}")"
      LC_ALL=C awk -v keys="$set_keys $default_keys" "$key_functions"'
        { sub(/\r$/, "") } is_among(key_of($0), keys) && !/\\$/' "$configuration"
    } | encode)" >/dev/null
  ) || fail write "$lines_file"
  recorded=$(cat "$lines_file")
}

# Gives a release without a zoo.cfg the files of the former one, such as java.env and the settings of its log.
# zoo.cfg comes last, so a script that is killed here leaves no folder that looks complete.
copy_configuration_folder() {
  former_folder=$(printf '%s\n' "$recorded" | sed -n 2p)
  next_folder=${configuration%/*}
  name=${configuration##*/}
  # Without the folder above it, the link leads to no release.
  [ ! -e "$configuration" ] && [ -f "$former_folder/$name" ] && [ -d "${next_folder%/*}/" ] || return 0
  # Such a folder is the release itself.
  [ -z "$(find "$former_folder/" -name '*.jar' | head -n 1)" ] || return 0
  make_folder "$next_folder" "$(stat -c '%U:%G %a' "$former_folder")"
  for entry in "$former_folder"/* "$former_folder"/.[!.]*; do
    case ${entry##*/} in "$name" | "$name".copied | "$name"*.undone | *.orig) continue ;; esac
    [ ! -e "$entry" ] || copy_entry "$entry" "$next_folder/${entry##*/}"
  done
  text=$(touch "$configuration.copied" 2>&1) || fail write "$text"
  copy_entry "$former_folder/$name" "$configuration"
  say did "copied $former_folder to $(readlink -f "$next_folder")"
}

# set_copy_aside FILE: after the command of a rollback. FILE is the zoo.cfg of the release that it has left. If a run has copied
# that file, a later upgrade would take it for one that the operator has prepared, and so lose each setting since today.
set_copy_aside() {
  [ -e "$1.copied" ] && [ -e "$1" ] && [ -e "$configuration" ] && [ "$1" != "$(readlink -f "$configuration")" ] || return 0
  text=$(mv -T "$1" "$(unused_name "$1" undone)" 2>&1 && rm "$1.copied" 2>&1) || say did "$1 was not set aside: $text"
}

is_taken() { [ -e "$1" ] || [ -L "$1" ]; }

# unused_name FILE ENDING: prints the first of FILE.ENDING, FILE.2.ENDING, FILE.3.ENDING and so on that does not exist.
unused_name() (
  unused=$1.$2
  unused_number=1
  while is_taken "$unused"; do
    unused_number=$((unused_number + 1))
    unused=$1.$unused_number.$2
  done
  printf '%s' "$unused"
)

# copy_entry FROM TO: what the release has under that name stays as TO.orig, or as TO.2.orig.
copy_entry() {
  ! is_taken "$2" || text=$(mv -T "$2" "$(unused_name "$2" orig)" 2>&1) || fail write "$text"
  text=$(rm -rf "$2.succession" 2>&1 && cp -a "$1" "$2.succession" 2>&1 && sync "$2.succession" 2>&1 &&
    mv -T "$2.succession" "$2" 2>&1) || fail write "$text"
}

# Prints zoo.cfg with the recorded lines, or nothing if it has them. ZooKeeper takes the last line of a key.
with_recorded_lines() {
  printf '%s\n' "$recorded" | LC_ALL=C awk -v keys="$set_keys" "$key_functions"'
    NR == FNR { if (FNR > 2) { order[++count] = key_of($0); ours[key_of($0)] = $0 } next }
    { lines[++total] = $0; if (!is_continued) last[key_of($0)] = total; is_continued = /\\\r?$/ }
    END {
      if (is_continued) lines[++total] = ""
      for (at = 1; at <= count; at++) {
        key = order[at]
        if (key in last) {
          line = lines[last[key]]
          sub(/\r$/, "", line)
          if (line == ours[key] || !is_among(key, keys)) continue
        }
        if (!(key in last) || line ~ /\\$/) last[key] = ++total
        lines[last[key]] = ours[key]
        is_changed = 1
      }
      if (is_changed) for (at = 1; at <= total; at++) print lines[at]
    }' - "$configuration"
}

# After the command, also if it has failed: `resume` needs a zoo.cfg.
carry_configuration() {
  copy_configuration_folder
  [ -f "$configuration" ] || return 0
  carried=$(with_recorded_lines | encode)
  [ -z "$carried" ] || write_file "$configuration" "$carried"
}
