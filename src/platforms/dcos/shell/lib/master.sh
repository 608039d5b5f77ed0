# The paths of DC/OS on a master, and functions that read the master's state. They change nothing.
#
# A master has its server list in three places, which differ while the list changes:
# 1. On disk, in the active configuration package (list_on_disk).
# 2. In the environment of Exhibitor, which reads the list only when it starts (list_loaded).
# 3. In zoo.cfg. Exhibitor writes zoo.cfg and myid before each start of ZooKeeper (list_of_zookeeper).
# Sources: packages/exhibitor in dcos/dcos 1.9.10, and StandardProcessOperations in dcos/exhibitor.

. ../../../../servers/host/shell/server.sh

LC_ALL=C
export LC_ALL

exhibitor_file=/opt/mesosphere/etc/exhibitor
zoo_cfg=/var/lib/dcos/exhibitor/conf/zoo.cfg
data=/var/lib/dcos/exhibitor/zookeeper/snapshot
log=/var/lib/dcos/exhibitor/zookeeper/transactions
# A wipe removes both folders, so keep-or-delete.sh keeps their files here.
# shellcheck disable=SC2034 # Other files use it.
kept_root=/var/lib/dcos/succession-backup
# Names the run and the stage that installed this master or last restarted it. A wipe removes the file.
stamp_file=/var/lib/dcos/succession.stamp
# Has the stamp and the boot id from before the last reboot that a run has requested.
# shellcheck disable=SC2034 # Other files use it.
reboot_file=/var/lib/dcos/succession.reboot
# While this file exists, a drop-in keeps Exhibitor and the Mesos master from starting. It names the recovery.
# shellcheck disable=SC2034 # Other files use them.
hold_file=/var/lib/dcos/succession.hold hold_drop_in=succession-hold.conf
# Exists while a recovery installs DC/OS.
installing_file=/var/lib/dcos/succession.installing
# Has dcos_node_upgrade.sh for the next and the former configuration, as PACKAGE.sh: see keep-configuration.sh.
kept_scripts=/var/lib/dcos/succession.upgrade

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

# Prints the paths that the installer of DC/OS has written, one on each line. The rest of /etc/mesosphere is
# the operator's, and can exist before an install (gen/cloud-config.yaml and pkgpanda/actions.py in dcos/dcos).
installed_paths() {
  [ -z "$(ls -A /opt/mesosphere 2>/dev/null)" ] || echo /opt/mesosphere
  for installed_path in /etc/mesosphere/roles /etc/mesosphere/setup-flags /etc/mesosphere/setup-packages \
    /etc/systemd/system/dcos.target /etc/systemd/system/dcos.target.wants; do
    [ ! -e "$installed_path" ] || echo "$installed_path"
  done
}

# True if DC/OS is installed on the host, or a part of it.
has_dcos() {
  [ -n "$(installed_paths)" ]
}

# True unless a recovery must install DC/OS on the host.
is_installed() {
  has_dcos && [ ! -e "$installing_file" ]
}

# Prints each value of MESOS_WORK_DIR in the files that dcos-mesos-master.service reads, in their order, after
# the default. The first file has `mesos_master_work_dir` of config.yaml (gen/dcos-config.yaml, from 1.11.0).
mesos_work_dirs() {
  echo /var/lib/dcos/mesos/master
  for mesos_settings in /opt/mesosphere/etc/mesos-master /opt/mesosphere/etc/mesos-master-provider \
    /opt/mesosphere/etc/mesos-master-extras /etc/mesosphere/mesos/master.env; do
    [ ! -f "$mesos_settings" ] ||
      awk 'sub(/^[ \t]*MESOS_WORK_DIR=["\047]?/, "") { sub(/["\047]?[ \t\r]*$/, ""); if (/^\//) print }' \
        "$mesos_settings"
  done
}

# Prints the folder in which the Mesos master keeps its replicated_log. The overlay_replicated_log does not
# move with it: that is always in /var/lib/dcos/mesos/master.
mesos_work_dir() {
  mesos_work_dirs | tail -n 1
}

# is_dcos_state NAME: true if DC/OS itself writes /var/lib/dcos/NAME, and a new master must start without it.
# pkgpanda gives a package a folder of its name there, which also finds the folders of the enterprise variant.
# The folders of the first line have no state of the cluster, but settings and keys of the operator.
is_dcos_state() {
  case $1 in
    marathon | metronome | telegraf | pki | exhibitor-tls-artifacts) return 1 ;;
    exhibitor | mesos | cockroach | etcd | navstar | spartan | minuteman | cluster-id | bootstrap | exec) ;;
    3dt | bouncer | cosmos | secrets | calico | flb-storage) ;;
    succession.processes | succession.upgrade | succession.upgrade.new) ;;
    dcos-oauth | dcos-history | dcos-diagnostics | dcos-net | dcos-ui-update-service) ;;
    *) [ -e "/opt/mesosphere/active/$1" ] ;;
  esac
}

# print_unless_empty PATH: a tree of empty folders does not count, because mount points can't be deleted.
print_unless_empty() {
  [ -z "$(find "$1" ! -type d 2>/dev/null | head -n 1)" ] || printf '%s\n' "$1"
}

# state_paths [WORK_DIR]: prints the paths with data of DC/OS, one on each line. /var/lib/dcos and the work
# folder of Mesos can share a disk with other data, so only entries that DC/OS writes count, never the folders.
state_paths() {
  for state_path in /var/lib/dcos/*; do
    ! is_dcos_state "${state_path##*/}" || print_unless_empty "$state_path"
  done
  { mesos_work_dirs && printf '%s\n' "${1-}"; } | grep '^/' | sed 's,/*$,,' | sort -u |
    while IFS= read -r work_folder; do
      [ "$work_folder" != /var/lib/dcos/mesos/master ] || continue
      for state_path in "$work_folder/replicated_log" "$work_folder"/replicated_log.succession-*; do
        print_unless_empty "$state_path"
      done
    done
}

# dcos_leftovers [WORK_DIR]: prints every path of an earlier DC/OS that must go before an install, one on each
# line, and nothing on a clean host. WORK_DIR is `mesos_master_work_dir` of config.yaml: it finds the log of
# Mesos on a host that has lost its own configuration.
dcos_leftovers() {
  installed_paths
  # At the next boot, these units would download DC/OS again.
  for setup_unit in dcos-setup dcos-download dcos-link-env; do
    print_unless_empty "/etc/systemd/system/$setup_unit.service"
  done
  state_paths "${1-}"
  print_unless_empty "$stamp_file"
}

# Prints the id of the active configuration package: `dcos-config--setup_` and 40 hex digits.
configuration_package() {
  package_folder=$(readlink -f /opt/mesosphere/active/dcos-config 2>/dev/null) || return 0
  printf %s "${package_folder##*/}"
}

# can_activate PACKAGE: true if this configuration is active, or if its activation needs no download.
can_activate() {
  [ "$(configuration_package)" != "$1" ] || return 0
  [ -s "$kept_scripts/$1.sh" ] && [ -d "/opt/mesosphere/packages/$1" ] &&
    [ -d "/opt/mesosphere/packages/dcos-metadata--${1#*--}" ]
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
