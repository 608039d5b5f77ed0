# Finds, enables and disables systemd units.

# service_files
# Prints the file of each unit that starts ZooKeeper. The name of ZooKeeper is not enough: the units of
# exporters have it too. Of a template (NAME@.service), only the instances in *.wants are printed.
service_files() {
  for folder in /etc/systemd/system /etc/systemd/system/*.wants /run/systemd/generator.late /usr/lib/systemd/system /lib/systemd/system; do
    grep -lsE '^[^#;]*(QuorumPeerMain|ZOOMAIN|zkServer\.sh|/zookeeper-server|/init\.d/zookeeper)' "$folder"/*.service
  done | awk -F / '!/@\.service$/ && !seen[$NF]++'
}

# starts_at_boot UNIT
# Succeeds if another unit or a target pulls this unit in. Ends the script with status 2 if systemd does not
# answer. `systemctl is-enabled` would be wrong twice: it succeeds for a unit without an [Install] section,
# such as that of Bigtop, and it fails for a disabled unit that Kafka's unit requires and so still starts.
starts_at_boot() {
  found=$(systemctl show -p LoadState -p WantedBy -p RequiredBy -p BoundBy "$1") || exit 2
  [ ! -e "/etc/systemd/system/$1.d/succession.conf" ] || return 1
  printf '%s\n' "$found" | awk '/=masked/ { masked = 1 } /By=./ { some = 1 } END { exit masked || !some }'
}

# switch_unit enable|disable UNIT
# Skips generated units, such as those that Podman writes: systemd can neither enable nor disable them.
switch_unit() { [ "$(systemctl is-enabled "$2" 2>/dev/null)" = generated ] || systemctl "$1" --quiet "$2"; }

# disable_unit UNIT
# If another unit would still start the disabled unit, adds a condition that is never true.
disable_unit() {
  switch_unit disable "$1" && systemctl daemon-reload || return 1
  starts_at_boot "$1" || return 0
  mkdir -p "/etc/systemd/system/$1.d" &&
    printf '[Unit]\nConditionPathExists=!/\n' >"/etc/systemd/system/$1.d/succession.conf" && systemctl daemon-reload
}

# enable_unit UNIT
# Undoes disable_unit.
enable_unit() {
  rm -f "/etc/systemd/system/$1.d/succession.conf" && switch_unit enable "$1" && systemctl daemon-reload
}
