# Reads and changes `autostart` of a program, which decides whether supervisord starts it after a reboot.
# The script first finds the section [program:NAME] of the process. If there is none, it ends with status 2.

. ../../../../servers/host/shell/attributes.sh
: "${main_files?}"   # A list. The first of these files that exists has the settings of supervisord.
: "${group_name?}"   # SUPERVISOR_GROUP_NAME of the server.
: "${process_name?}" # SUPERVISOR_PROCESS_NAME of the server.

eval "set -- $main_files"
for main do [ ! -f "$main" ] || break; done
# The patterns under [include] are relative to this folder.
cd "$(dirname "$main")" || exit 2
included=$(sed -n -e 's/%(here)s/./g' -e '/^\[include\]/,/^\[/ s/^files[[:space:]]*[=:][[:space:]]*//p' "$main")
# A section [group:NAME] lists its programs. Without such a section, the group has the name of its program.
# shellcheck disable=SC2086 # The shell expands the patterns in $included.
programs=$(sed -n "/^\[group:$group_name\]/,/^\[/ s/^programs[[:space:]]*[=:]//p" "$main" $included 2>/dev/null | tr , ' ')
for name in "$process_name" "$group_name" $programs; do
  section="\[program:$name\]"
  # shellcheck disable=SC2086 # As above.
  file=$(grep -ls "^$section" "$main" $included | head -n 1)
  [ -n "$file" ] || continue
  # Turns the setting process_name into a pattern: %(program_name)s_%(process_num)02d becomes zk_[0-9]*.
  process=$(sed -n "/^$section/,/^\[/ s/^process_name[[:space:]]*[=:][[:space:]]*\([^[:space:]]*\).*/\1/p" "$file" |
    sed -e "s/%(program_name)s/$name/g" -e 's/%(process_num)[0-9]*d/[0-9]*/g' -e 's/%([^)]*)[0-9]*[a-z]/*/g')
  # shellcheck disable=SC2254 # It is a pattern.
  case $process_name in ${process:-$name}) break ;; esac
  file=
done
[ -n "$file" ] || { echo "no file has the program of $group_name:$process_name"; exit 2; }

# Without a line, autostart is true.
has_autostart() {
  ! sed -n "/^$section/,/^\[/ p" "$file" | grep -qiE '^autostart[[:space:]]*=[[:space:]]*(false|no|off|0)'
}

# edit_file SED_ARGUMENT...: `sed -i` would drop the extended attributes of the file, and replace a link to it.
edit_file() {
  real=$(readlink -f "$file")
  write_like "$real" "$real.succession" sed "$@" "$real" && mv -f "$real.succession" "$real"
}

# Keeps the operator's own line as a comment.
disable_autostart() {
  has_autostart || return 0
  edit_file -e "/^$section/,/^\[/ s/^autostart/;succession &/" -e "/^$section/a autostart=false ;succession"
}

# Undoes disable_autostart. On a new member, the operator's own line says false, and becomes true.
enable_autostart() {
  edit_file -e '/^autostart=false ;succession$/d' -e 's/^;succession autostart/autostart/'
  has_autostart || edit_file "/^$section/,/^\[/ s/^autostart.*/autostart=true/"
}
