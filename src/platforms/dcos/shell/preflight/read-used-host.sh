# Prints what an earlier DC/OS has left on a host that will become a master. Read-only.
# preflight/used-hosts.ts explains each value.

. ../lib/master.sh
. ../lib/resolvers.sh
: "${work_dir?}"      # mesos_master_work_dir of config.yaml; empty if Mesos has its usual folder.
: "${allows_folder?}" # yes or no: whether dcos_install.sh accepts an empty /opt/mesosphere, or a link to one.

print_paths() {
  if [ "$allows_folder" = no ]; then
    [ ! -d /opt/mesosphere ] || echo /opt/mesosphere
  elif [ -L /opt/mesosphere ]; then
    # The link leads to another disk, which the new install must use too.
    find -H /opt/mesosphere -mindepth 1 -maxdepth 1 2>/dev/null
  elif [ -n "$(ls -A /opt/mesosphere 2>/dev/null)" ]; then
    echo /opt/mesosphere
  fi
  dcos_leftovers "$work_dir" | grep -vxF /opt/mesosphere
}

# Prints the units of DC/OS that run, also those whose files were deleted. A unit whose file exists and that
# dcos.target does not want is the operator's. Some versions of systemd print a mark before a name.
print_running_units() {
  systemctl list-units --no-legend --no-pager --plain 'dcos-*' 2>/dev/null |
    awk '{ at = $1 ~ /^dcos-/ ? 1 : 2 } $at ~ /^dcos-/ && $(at + 2) !~ /^(inactive|failed)$/ { print $at }' |
    while read -r unit; do
      case $unit in
        dcos-setup.* | dcos-download.* | dcos-exhibitor.* | dcos-mesos-master.* | dcos-mesos-slave*) ;;
        *)
          [ ! -e "/etc/systemd/system/$unit" ] || [ -e "/etc/systemd/system/dcos.target.wants/$unit" ] ||
            continue
          ;;
      esac
      say units "$unit"
    done
}

print_paths | sed 's/^/paths=/'
print_running_units
if find_zookeeper; then say zookeeper yes; else say zookeeper no; fi
if starts_at_boot; then say enabled yes; else say enabled no; fi
if has_data; then say data yes; else say data no; fi
list=$(list_of_zookeeper)
say list "${list:-$(list_on_disk)}"

if grep -q "^nameserver[[:space:]]*$cluster_resolvers" /etc/resolv.conf 2>/dev/null; then
  say needsResolvers yes
  grep -v -e '^nameserver' -e '^[#;]' -e '^[[:space:]]*$' /etc/resolv.conf | sed 's/^/resolverSettings=/'
else
  say needsResolvers no
fi
say resolvers "$(sed -n 's/^RESOLVERS=//p' /opt/mesosphere/etc/dns_config 2>/dev/null | tr -d '"')"
