# Downloads and runs dcos_node_upgrade.sh on an agent. update-agent.sh starts this file as a systemd unit, so
# that the upgrade survives a lost SSH connection.
#
# It writes three files into its folder: `begun`, `output`, and at its end `status`. It locks the folder for
# as long as it runs, so that update-agent.sh can wait for the lock instead of polling.

: "${folder?}"          # The folder of the unit. It exists.
: "${upgrade_url?}"     # The URL of dcos_node_upgrade.sh on the bootstrap node.
: "${skips_checks?}"    # yes or no: whether this version of dcos_node_upgrade.sh accepts --skip-checks.
: "${limit_s?}"         # The time limit of dcos_node_upgrade.sh.
: "${download_status?}" # The status to write if the download fails.

{ cd "$folder" && exec 9<. && flock 9 && : >begun; } || exit 0

# update-agent.sh runs the node checks afterwards. The upgrade gets no role as an argument: with one, some
# versions never end.
if [ "$skips_checks" = yes ]; then set -- --skip-checks; else set --; fi

# The upgrade does not inherit the lock (9<&-): a process that it leaves behind would keep it for ever.
(
  umask 022
  curl -fsS --retry 3 -m 300 -o dcos_node_upgrade.sh "$upgrade_url" || exit "$download_status"
  # This library of DC/OS can break docker, so the upgrade notes of DC/OS 1.11 say to remove it first.
  # The activation of the new configuration restores it.
  library=/opt/mesosphere/lib/libltdl.so.7
  if [ -e "$library" ] && ! LD_LIBRARY_PATH=/opt/mesosphere/lib docker ps >/dev/null 2>&1; then
    rm -f "$library"
  fi
  exec timeout -k 30 "$limit_s" bash dcos_node_upgrade.sh "$@"
) >output 2>&1 </dev/null 9<&-
status=$?
# The new packages must be on disk before a status says so.
sync
echo "$status" >status
