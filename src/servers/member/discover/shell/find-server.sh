# The command `running` for a server outside of containers: prints its process id.
# Status 1: it does not run. Status 2: the host hides the processes of other accounts (hidepid).

. ./server-processes.sh
: "${zoo_cfg?}" # The path of the server's zoo.cfg.

[ -r /proc/1/cmdline ] || exit 2
for id in $(servers); do
  file=$(setting_file "$id")
  # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
  in_container "$id" || ! { [ "$file" = "$zoo_cfg" ] || [ "$file" -ef "$zoo_cfg" ]; } || { echo "$id"; exit 0; }
done
exit 1
