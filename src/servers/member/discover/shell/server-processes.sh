# Finds the processes of ZooKeeper servers on a host, whatever started them. Read-only.

# servers
# Prints the process id of each server. These processes have the main class among their arguments too, and
# are left out:
# - the parent of another such process, such as `sudo` or `timeout`
# - docker, podman and conmon, which wait for a container
# - the second server that a run starts beside a member, which has the option -Dsuccession.seed
# The shell that runs this text is not found, because the pattern has backslashes before its dots.
servers() {
  found=$(grep -lsE 'org\.apache\.zookeeper\.server\.(quorum\.QuorumPeer|ZooKeeperServer)Main' /proc/[0-9]*/cmdline | tr -dc '0-9\n')
  others=$(for id in $found; do
    sed -nE "s/^PPid:[[:space:]]*//p; s/^Name:[[:space:]]*(docker|podman|conmon)$/$id/p" "/proc/$id/status" 2>/dev/null
    ! grep -qsF -e -Dsuccession.seed= "/proc/$id/cmdline" || echo "$id"
  done)
  printf '%s\n' "$found" | grep -vxF -e "$others" -e ''
}

# setting_file PID
# Prints the argument after the main class, as an absolute path. It names zoo.cfg, or it is a port.
setting_file() {
  found=$(tr '\0' '\n' <"/proc/$1/cmdline" | sed -n '/^org\.apache\.zookeeper\.server\..*Main$/ { n; p; q; }')
  case $found in
    /* | '') ;;
    *) found=$(readlink "/proc/$1/cwd")/$found ;;
  esac
  printf %s "$found"
}

# other_programs
# Prints the main classes of programs that contain a server, such as HBase and Pulsar, and Solr's option for
# its built-in server.
other_programs() {
  # shellcheck disable=SC2013 # These paths have no spaces.
  for file in $(grep -lsiaE 'zookeeper|QuorumPeer|-DzkRun' /proc/[0-9]*/cmdline); do
    tr '\0' '\n' 2>/dev/null <"$file" | grep -E '^(([a-z][a-z0-9_]*\.)+([A-Za-z]*Zoo[Kk]eeper[A-Za-z]*|H?QuorumPeer)|-DzkRun(=.*)?)$'
  done | grep -v '^org\.apache\.zookeeper\.'
}

# in_container PID
# Succeeds if the process has a second process id, in a container. Linux tells that since 4.1.
in_container() { ! awk '/^NSpid:/ { exit NF > 2 }' "/proc/$1/status" 2>/dev/null; }
