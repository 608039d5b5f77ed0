# Removes DC/OS and its data from a host, before a new install.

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
    (umask 022 && printf '%s\n' "$resolv_conf" >/etc/resolv.conf.new) &&
      mv -f /etc/resolv.conf.new /etc/resolv.conf
  } 2>/dev/null; then
    # The file can be a mount point, which a rename can't replace.
    rm -f /etc/resolv.conf.new
    printf '%s\n' "$resolv_conf" >/etc/resolv.conf || fail write /etc/resolv.conf
  fi
  say did "/etc/resolv.conf has $(printf %s "$upstream" | tr '\n' ' ')"
}

# clear_folder PATH NAME: deletes everything in the folder but NAME. The folder itself stays, because it can
# be a link to another disk, and can contain mount points.
clear_folder() {
  [ ! -d "$1" ] || find -H "$1" -mindepth 1 -maxdepth 1 ! -name "$2" -exec rm -rf {} + 2>/dev/null
}

# Stops and removes DC/OS. These things stay:
# - /var/lib/dcos/pki, because the install needs the key of the operator's certificate authority.
# - The operator's systemd units, also those whose names begin with `dcos-`.
# - /etc/mesosphere/manual_host_users, with which DC/OS creates no users (pkgpanda/cli.py in dcos/dcos).
# - A link at /opt/mesosphere, which DC/OS allows from 1.11 on (the manual, system requirements).
#   `pkgpanda uninstall` would delete the link, so it does not run then. DC/OS 1.9 and 1.10 refuse to install
#   where /opt/mesosphere exists, so there the link is deleted.
wipe() {
  stop_all
  restore_resolvers

  keeps_link=no
  if [ -L /opt/mesosphere ]; then
    case $(grep -s '"version"' /opt/mesosphere/etc/dcos-version.json) in
      *'"1.9.'* | *'"1.10.'*) ;;
      *) keeps_link=yes ;;
    esac
  fi
  installed_units=$(ls /etc/systemd/system/dcos.target.wants 2>/dev/null)
  if [ "$keeps_link" = no ] && [ -x /opt/mesosphere/bin/pkgpanda ]; then
    output=$(/opt/mesosphere/bin/pkgpanda uninstall 2>&1) ||
      say did "output of pkgpanda uninstall: $(printf %s "$output" | tail -c 300)"
  fi
  setup_units='dcos.target dcos-setup.service dcos-download.service dcos-link-env.service'
  for unit in $setup_units; do
    systemctl stop "$unit" >/dev/null 2>&1
    systemctl disable "$unit" >/dev/null 2>&1
  done

  rm -f "$stamp_file"
  clear_folder /opt/mesosphere ''
  [ "$keeps_link" = yes ] || rm -rf /opt/mesosphere 2>/dev/null
  clear_folder /etc/mesosphere manual_host_users
  clear_folder /var/lib/mesos ''
  clear_folder /var/lib/dcos pki
  rm -rf /run/dcos /etc/profile.d/dcos.sh 2>/dev/null
  rm -rf /etc/systemd/system/dcos.target.wants 2>/dev/null
  for unit in $setup_units $installed_units; do
    rm -rf "/etc/systemd/system/$unit" /etc/systemd/system/*.wants/"$unit" 2>/dev/null
  done
  systemctl daemon-reload
  systemctl reset-failed 'dcos-*' >/dev/null 2>&1

  if has_dcos || has_data; then
    fail wipe 'files of DC/OS remain'
  fi
  sync
  say did 'wiped'
}
