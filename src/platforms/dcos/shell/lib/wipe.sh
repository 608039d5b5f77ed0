# Removes DC/OS and its data from a host, before a new install.

. ../../../../servers/host/shell/attributes.sh
. ../../../../servers/storage/retention/shell/keep-or-delete.sh
. ./stop-units.sh
. ./resolvers.sh

# DC/OS has written its own name servers into /etc/resolv.conf (gen_resolvconf.py in dcos/dcos). They are down
# after the stop, so the host could not find the bootstrap node by name. This function writes the `resolvers`
# of config.yaml instead, as DC/OS itself does when its name servers are down.
restore_resolvers() {
  grep -q "^nameserver[[:space:]]*$cluster_resolvers" /etc/resolv.conf 2>/dev/null || return 0
  upstream=$(sed -n 's/^RESOLVERS=//p' /opt/mesosphere/etc/dns_config 2>/dev/null | tr -d '"' | tr , '\n' |
    sed -n 's/:53$//; s/^[0-9.][0-9.]*$/nameserver &/p' | head -n 3)
  if [ -z "$upstream" ]; then
    say did 'found no name servers for /etc/resolv.conf'
    return 0
  fi
  resolv_conf=$(
    grep -v -e '^nameserver' -e '^#' /etc/resolv.conf
    printf '%s\n' "$upstream"
  )
  if ! {
    write_like /etc/resolv.conf /etc/resolv.conf.new printf '%s\n' "$resolv_conf" &&
      mv -f /etc/resolv.conf.new /etc/resolv.conf
  } 2>/dev/null; then
    # The file can be a mount point, which a rename can't replace.
    rm -f /etc/resolv.conf.new
    printf '%s\n' "$resolv_conf" >/etc/resolv.conf || fail write /etc/resolv.conf
  fi
  say did "/etc/resolv.conf has $(printf %s "$upstream" | tr '\n' ' ')"
}

# Empties /opt/mesosphere, and deletes it. A link to another disk stays, which DC/OS allows from 1.11 on (the
# manual, system requirements). DC/OS 1.9 and 1.10 refuse to install where /opt/mesosphere exists.
remove_packages() {
  keeps_link=no
  if [ -L /opt/mesosphere ]; then
    case $(grep -s '"version"' /opt/mesosphere/etc/dcos-version.json) in
      *'"1.9.'* | *'"1.10.'*) ;;
      *) keeps_link=yes ;;
    esac
  fi
  [ ! -d /opt/mesosphere ] || find -H /opt/mesosphere -mindepth 1 -maxdepth 1 -exec rm -rf {} + 2>/dev/null
  [ "$keeps_link" = yes ] || rm -rf /opt/mesosphere 2>/dev/null
}

# Removes the rest of an install, after `remove_units`.
remove_install() {
  remove_packages
  rm -rf /etc/mesosphere/roles /etc/mesosphere/setup-flags /etc/mesosphere/setup-packages \
    /run/dcos /etc/profile.d/dcos.sh 2>/dev/null
  remaining=$(installed_paths)
  [ -z "$remaining" ] || fail wipe "these paths remain: $remaining"
}

# Removes the units that DC/OS has installed. The operator's units and drop-ins stay, also those whose names
# begin with `dcos-`.
remove_units() {
  setup_units='dcos.target dcos-setup.service dcos-download.service dcos-link-env.service'
  installed_units=$(ls /etc/systemd/system/dcos.target.wants 2>/dev/null)
  for unit in $setup_units; do
    systemctl stop "$unit" >/dev/null 2>&1
    systemctl disable "$unit" >/dev/null 2>&1
  done
  for unit in $setup_units $installed_units; do
    rm -rf "/etc/systemd/system/$unit" /etc/systemd/system/*.wants/"$unit" 2>/dev/null
  done
  rm -rf /etc/systemd/system/dcos.target.wants 2>/dev/null
  systemctl daemon-reload
  systemctl reset-failed 'dcos-*' >/dev/null 2>&1
}

# Prints the replicated logs of Mesos, also the renamed ones. The argument is that of `state_paths`.
mesos_logs() {
  for mesos_log in /var/lib/dcos/mesos/master/*replicated_log*; do print_unless_empty "$mesos_log"; done
  state_paths "$1" | grep '/replicated_log[^/]*$'
}

# set_data_aside WORK_DIR FREED: Mesos' logs go beside ZooKeeper's kept files. Nothing compares these logs, so they
# are also kept if ZooKeeper's files may go.
set_data_aside() {
  logs_to_keep=$(mesos_logs "$1")
  if [ "$2" = "$(disk_name)" ] && has_data; then
    mesos_place=$kept_root/mesos-logs
  else
    ! has_data || keep_disk "$(disk_name)" link
    mesos_place=$(kept_place "$data" "$(disk_name)")
  fi
  while IFS= read -r mesos_log; do
    [ -n "$mesos_log" ] || continue
    output=$({ umask 077 && mkdir -p "$mesos_place" &&
      own_place=$(mktemp -d "$mesos_place/mesos-$(disk_name).XXXXXX") && mv "$mesos_log" "$own_place/"; } 2>&1) ||
      fail write "$output"
    say did "kept $mesos_log in $mesos_place"
  done <<END
$logs_to_keep
END
  empty_disk "$2"
}

# wipe [WORK_DIR [FREED]]: stops DC/OS, sets the data of ZooKeeper and Mesos aside, and deletes the rest of what
# `dcos_leftovers WORK_DIR` lists. All other files stay where they are, so an interrupted wipe loses nothing of
# the operator. A link among that rest is deleted, and not followed. `pkgpanda uninstall` is not needed: it would
# only remove the units and /opt/mesosphere.
#
# The order lets the next attempt finish an interrupted wipe. The units go first, so that a reboot starts
# nothing. The data go before /opt/mesosphere, which says where they are. The stamp goes last, because it
# allows an install to wipe its own earlier attempt.
wipe() {
  stop_all
  restore_resolvers
  remove_units

  # Listed first, because a folder without files is not listed.
  wiped_paths=$(state_paths "${1-}")
  set_data_aside "${1-}" "${2-}"
  printf '%s\n' "$wiped_paths" | while IFS= read -r wiped_path; do
    rm -rf "$wiped_path" 2>/dev/null
  done
  remaining=$(state_paths "${1-}")
  [ -z "$remaining" ] || fail wipe "these paths remain: $remaining"
  sync

  remove_install
  ! has_data || fail wipe "the data of ZooKeeper remain in $data or $log"
  sync
  [ ! -e "$hold_file" ] || remove_hold
  rm -f "$stamp_file"
  say did 'wiped: removed the units, packages and data of DC/OS; other files stay'
}
