# Installs DC/OS on a machine whose voters are held, and deletes no data. Safe to repeat.
. ../../shell/lib/master.sh
. ../../shell/lib/start-units.sh
. ../../shell/lib/wipe.sh
. ../../shell/lib/installer-preflight.sh
: "${list?}"        # The server list, as `1:10.0.0.1,2:10.0.0.2`.
: "${install_url?}" # The URL of dcos_install.sh.

! is_installed || exit 0
if [ -e "$installing_file" ]; then
  stop_all
  restore_resolvers
  remove_units
  remove_install
fi
folder=$(mktemp -d) || fail write 'mktemp failed'
download "$install_url" "$folder/dcos_install.sh"
pass_preflight "$folder"
output=$(touch "$installing_file" 2>&1 && sync 2>&1) || fail write "$output"
run_installer "$folder" true
[ "$(list_on_disk)" = "$list" ] || fail other-list "$(list_on_disk)"
require_voters_down
stop_all
# The recovery has made ZooKeeper's folders before this account existed.
output=$({ chown -R dcos_exhibitor /var/lib/dcos/exhibitor/ && sync && rm "$installing_file"; } 2>&1) || fail write "$output"
say did 'Exhibitor and Mesos wait for their data'
