# The first part of a rollback on a stopped member: gives it a zoo.cfg again, if the command of --while-stopped has taken
# it away or has replaced it by one without servers. restart.sh can then read that file, and does the rest.

. ./service.sh

: "${restore_from?}"  # The file in `data` that has zoo.cfg from before the command.
: "${while_stopped?}" # The command that brings the former release back. Empty: none.

# has_list FILE
has_list() {
  grep -Eqs '^[[:space:]]*(server\.[0-9]+|dynamicConfigFile)[[:space:]=:]' "$1"
}

# The file of a standalone server has no list.
is_usable() {
  [ -e "$configuration" ] && { has_list "$configuration" || ! has_list "$data/$restore_from"; }
}

# With Apache's layout, zoo.cfg is in the folder of the release, and returns with the link to that folder.
if ! is_usable && [ -n "$while_stopped" ]; then
  run_command while-stopped "$while_stopped"
  say did 'ran the command of --while-stopped'
fi
if ! is_usable && [ -e "$data/$restore_from" ]; then
  make_folder "$(dirname "$configuration")" ''
  write_file "$configuration" "$(encode <"$data/$restore_from")" "$(stat -c '%U:%G' "$data") 640"
fi
