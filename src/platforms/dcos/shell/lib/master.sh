# The paths of DC/OS on a master, and functions that read the master's state. They change nothing.
#
# A master has its server list in three places, which differ while the list changes:
# 1. On disk, in the active configuration package (list_on_disk).
# 2. In the environment of Exhibitor, which reads the list only when it starts (list_loaded).
# 3. In zoo.cfg. Exhibitor writes zoo.cfg and myid before each start of ZooKeeper (list_of_zookeeper).
# Sources: packages/exhibitor in dcos/dcos 1.9.10, and StandardProcessOperations in dcos/exhibitor.

. ../../../hosts/shell/server.sh

LC_ALL=C
export LC_ALL

exhibitor_file=/opt/mesosphere/etc/exhibitor
zoo_cfg=/var/lib/dcos/exhibitor/conf/zoo.cfg
data=/var/lib/dcos/exhibitor/zookeeper/snapshot
log=/var/lib/dcos/exhibitor/zookeeper/transactions
# Names the run and the stage that installed this master or last restarted it. A wipe removes the file.
# shellcheck disable=SC2034 # The scripts read it.
stamp_file=/var/lib/dcos/succession.stamp

# Prints the seconds since the boot. Time limits use it instead of `date`, because NTP can set the clock of a
# new host while a script waits.
seconds_up() {
  cut -d . -f 1 /proc/uptime
}

# unit_property NAME UNIT: prints a property of a systemd unit. If systemctl fails, prints its error and
# returns 1. Libraries can print warnings before the value, so only the text after `NAME=` counts.
unit_property() {
  shown=$(systemctl show -p "$1" "$2" 2>&1) || {
    printf %s "$shown"
    return 1
  }
  shown=${shown##*"$1="}
  printf %s "${shown%%
*}"
}

# unit_state UNIT: prints the ActiveState. For a unit that systemd does not know, that is `inactive`.
unit_state() {
  unit_property ActiveState "$1"
}

# True while Exhibitor runs, and also while systemd waits to start it again.
exhibitor_runs() {
  exhibitor_state=$(unit_state dcos-exhibitor.service)
  case $exhibitor_state in
    inactive | failed) return 1 ;;
    active | activating | reloading | deactivating) return 0 ;;
    *) fail systemctl "$exhibitor_state" ;;
  esac
}

# True if the ZooKeeper of Exhibitor runs. Sets `zookeeper_pid`. A ZooKeeper in a container on this host has
# another PID namespace, and does not count.
find_zookeeper() {
  zookeeper_pid=
  main_class=org.apache.zookeeper.server.quorum.QuorumPeerMain
  # shellcheck disable=SC2013 # Paths in /proc have no white space.
  for cmdline in $(grep -alzx "$main_class" /proc/[0-9]*/cmdline 2>/dev/null); do
    process=${cmdline%/cmdline}
    [ "$(readlink "$process/ns/pid" 2>/dev/null)" = "$(readlink /proc/self/ns/pid)" ] || continue
    if grep -aqzxF "$zoo_cfg" "$cmdline" 2>/dev/null ||
      grep -q dcos-exhibitor "$process/cgroup" 2>/dev/null; then
      zookeeper_pid=${process#/proc/}
    fi
  done
  [ -n "$zookeeper_pid" ]
}

# Prints the server list of the active configuration, as `1:10.0.0.1,2:10.0.0.2`, or nothing.
list_on_disk() {
  sed -n 's/^EXHIBITOR_STATICENSEMBLE=//p' "$exhibitor_file" 2>/dev/null | tail -n 1 | tr -d '"'
}

# Prints the server list of the running Exhibitor, in the same form.
list_loaded() {
  exhibitor_pid=$(unit_property MainPID dcos-exhibitor.service)
  [ "${exhibitor_pid:-0}" -gt 0 ] || return 0
  tr '\0' '\n' 2>/dev/null <"/proc/$exhibitor_pid/environ" | sed -n 's/^EXHIBITOR_STATICENSEMBLE=//p'
}

# Prints the server list with which ZooKeeper last started, in the same form. Exhibitor writes a backslash
# before each colon in zoo.cfg.
list_of_zookeeper() {
  sed -n 's/\\//g; s/^server\.\([0-9]*\)=\([^:]*\):.*/\1:\2/p' "$zoo_cfg" 2>/dev/null |
    sort -n | tr '\n' ',' | sed 's/,$//'
}

# True if the host has files of DC/OS. The file manual_host_users does not count, because operators create it
# before an install (pkgpanda/cli.py in dcos/dcos).
has_dcos() {
  # shellcheck disable=SC2010 # Any name is enough, so unusual names do no harm.
  [ -n "$(ls -A /opt/mesosphere /etc/mesosphere 2>/dev/null |
    grep -v -e ':$' -e '^$' -e '^manual_host_users$' | head -n 1)" ] ||
    [ -e /etc/systemd/system/dcos.target ] ||
    [ -e /etc/systemd/system/dcos.target.wants ]
}

# Prints the id of the active configuration package: `dcos-config--setup_` and 40 hex digits.
configuration_package() {
  package_folder=$(readlink -f /opt/mesosphere/active/dcos-config 2>/dev/null) || return 0
  printf %s "${package_folder##*/}"
}

# True if DC/OS starts after a reboot.
starts_at_boot() {
  for unit in dcos.target dcos-setup.service; do
    case $(systemctl is-enabled "$unit" 2>/dev/null) in
      enabled*) return 0 ;;
    esac
  done
  return 1
}
