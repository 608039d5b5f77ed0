# Finds what starts a ZooKeeper server after a reboot, whatever started the running one. Read-only.

. ./systemd.sh

# with_list
# Reads paths, and prints those that are the settings of a server: the file has a server list, or its dataDir
# or dataLogDir has transaction logs, as for a standalone server. A file with two paths is printed once.
with_list() {
  while IFS= read -r name; do
    if grep -qsE '^[[:space:]]*(server\.|dynamicConfigFile)' "$name" ||
      ls "$(sed -n 's/^dataDir=//p' "$name" 2>/dev/null)"/version-2/log.* >/dev/null 2>&1 ||
      ls "$(sed -n 's/^dataLogDir=//p' "$name" 2>/dev/null)"/version-2/log.* >/dev/null 2>&1
    then stat -L -c '%d:%i %n' "$name"; fi
  done | awk '!seen[$1]++ { sub(/^[^ ]* /, ""); print }'
}

# boot_services ZOO_CFG
# Prints the units that start ZooKeeper after a reboot, except those that name only the zoo.cfg of another
# server. Without systemd, prints the names of such scripts in /etc/init.d.
boot_services() {
  if [ ! -d /run/systemd/system ]; then
    for script in /etc/rc[2345].d/S[0-9][0-9]*; do
      case $script in
        *[0-9]zookeeper*) ;;
        *) grep -qsE '^[^#]*(QuorumPeerMain|zkServer\.sh|/zookeeper-server)' "$script" || continue ;;
      esac
      [ ! -e "$script" ] || basename "$script" | cut -c 4-
    done | sort -u
    return
  fi
  for unit_file in $(service_files); do
    unit=${unit_file##*/}
    other=
    # shellcheck disable=SC2013 # The pattern matches no spaces.
    for name in $(grep -ohE '/[^ "=:]+\.(cfg|conf|properties)' "$unit_file" | with_list); do
      # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
      [ ! "$name" -ef "$1" ] || { other=; break; }
      other=$name
    done
    [ -n "$other" ] || ! starts_at_boot "$unit" || echo "$unit"
  done
}

# start_lines FILE...
# Prints FILE:LINE for each line that starts a server.
start_lines() { grep -nHsE '^[^#]*(zkServer\.sh.* (re)?start|/zookeeper-server-start|java .*QuorumPeerMain)' "$@" | cut -d : -f 1,2; }

# boot_lines
# Prints FILE:LINE for each line in rc.local and in the crontabs that starts a server.
boot_lines() {
  start_lines /etc/rc.local /etc/rc.d/rc.local /etc/crontab /etc/cron.d/* /var/spool/cron/* /var/spool/cron/crontabs/*
}

# boot_files
# Prints the files of boot_lines.
boot_files() { boot_lines | cut -d : -f 1 | sort -u; }
