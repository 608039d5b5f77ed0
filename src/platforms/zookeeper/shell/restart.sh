# The actions `restart` and `upgrade`: restart a server with the server list that it has. Meanwhile zoo.cfg
# can change, and a command of the operator can run.
# Standard input: see `read_new_files`.
#
# The stamp shows that this work is done. If an earlier attempt lost its connection but ran to its end, the
# next attempt only makes sure that the server runs.

. ./service.sh

: "${is_repeated?}"    # yes: do the work although the disk has the stamp.
: "${needs_snapshot?}" # yes: with its new settings, the server does not start without a snapshot.
: "${save_as?}"        # The file in `data` that keeps the present zoo.cfg for a rollback. Empty: none.
: "${restore_from?}"   # The file in `data` whose content zoo.cfg gets back, if it exists. Empty: none.
: "${while_stopped?}"  # The command of --while-stopped. Empty: none.

require_snapshot() {
  for entry in "$data/version-2"/snapshot.*; do
    [ ! -f "$entry" ] || return 0
  done
  fail no-snapshot "$data/version-2"
}

# Only the first attempt saves zoo.cfg, because a later one finds the changed file. zoo.cfg can contain
# passwords, so other accounts must not read the saved file.
save_configuration_once() {
  [ ! -e "$data/$save_as" ] || return 0
  rm -f "$data"/succession.zoo.cfg.*
  (
    umask 077
    write_file "$data/$save_as" "$(base64 <"$configuration" | tr -d '\n')"
  ) || exit
}

run_operator_command() {
  run_command while-stopped "$while_stopped"
  say did 'ran the command of --while-stopped'
  # The scripts of a package can start the server. It stops again, so that it reads all changes.
  ! alive || stop_server
}

read_new_files
[ "$is_repeated" = no ] || rm -f "$stamp_file"

if ! has_stamp; then
  [ "$needs_snapshot" = no ] || require_snapshot
  [ -z "$save_as" ] || save_configuration_once
  if [ -n "$restore_from" ] && [ -e "$data/$restore_from" ]; then
    zoo_cfg=$(base64 <"$data/$restore_from" | tr -d '\n')
  fi
  write_configuration
  stop_server
  [ -z "$while_stopped" ] || run_operator_command
  # Last: if the script is killed above, the next attempt repeats the work.
  write_file "$stamp_file" "$stamp"
fi
alive || start_server
