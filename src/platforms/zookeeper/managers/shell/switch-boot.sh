# The commands `enabled`, `disable` and `enable` for a server that an operator started by hand. A unit, an
# init script or a crontab can still start such a server after a reboot.

. ../../../../servers/member/discover/shell/find-boot.sh
. ./init-script.sh
: "${zoo_cfg?}" # The path of the server's zoo.cfg.

# disable_boot writes the names of the services that it disables into this file, for enable_boot.
disabled_list=$zoo_cfg.disabled-services

has_boot() {
  found=$(boot_services "$zoo_cfg") || exit
  [ -n "$found$(boot_files)" ] || exit 1
}

# Disables units and init scripts. It edits no crontab and no rc.local: the operator must do that.
disable_boot() {
  found=$(boot_services "$zoo_cfg") || exit
  for name in $found; do
    echo "$name" >>"$disabled_list" || exit 1
    if [ -d /run/systemd/system ]; then disable_unit "$name"; else disable_script "$name"; fi || exit 1
  done
  found=$(boot_files)
  [ -z "$found" ] || { echo "remove the line that starts ZooKeeper from $found: it would start the server after a reboot"; exit 1; }
}

enable_boot() {
  [ -f "$disabled_list" ] || exit 0
  while IFS= read -r name; do
    if [ -d /run/systemd/system ]; then enable_unit "$name"; else enable_script "$name"; fi || exit 1
  done <"$disabled_list"
  rm "$disabled_list"
}
