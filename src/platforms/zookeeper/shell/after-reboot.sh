# The end of the action `reboot`: makes sure that the server runs, and writes the stamp. Safe to repeat.

. ./service.sh

: "${stamp?}" # Names the run and the stage.

# A disk that the boot has not mounted looks like an empty folder, and an empty server must not vote.
[ -e "$reboot_file" ] || fail not-mounted "$data"
[ -d "$log/version-2" ] || fail not-mounted "$log"
write_file "$stamp_file" "$(printf %s "$stamp" | encode)"
if alive; then say did "the boot has started the server, process $pid"; else start_server; fi
