# Prints the state of Exhibitor, ZooKeeper and the configuration of a master. Read-only.
# observe-master.ts explains each value.

. ../lib/master.sh

exhibitor_state=$(unit_state dcos-exhibitor.service) || fail systemctl "$exhibitor_state"
say exhibitor "$exhibitor_state"
if find_zookeeper; then say process "$(process_name "$zookeeper_pid")"; else say process ''; fi
if starts_at_boot; then say enabled yes; else say enabled no; fi

show myid "$data/myid"
if [ -e "$zoo_cfg" ]; then say64 zooCfg <"$zoo_cfg"; else say zooCfg ''; fi
say onDisk "$(list_on_disk)"
say loaded "$(list_loaded)"

show stamp "$stamp_file"
[ ! -e "$hold_file" ] || show heldBy "$hold_file"
if has_data; then say data yes; else say data no; fi
if has_dcos; then say dcos yes; else say dcos no; fi
show progress /opt/mesosphere/install_progress

# Actions of Succession that still run here, perhaps from a process that has crashed.
say units "$(systemctl list-units --no-legend --no-pager --plain 'succession-*.service' 2>/dev/null |
  grep -E ' (running|start|stop[a-z-]*) ' | grep -o 'succession-[^ ]*[.]service')"
