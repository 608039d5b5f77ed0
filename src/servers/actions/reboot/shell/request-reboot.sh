# Asks a host to reboot. Safe to repeat: a host that has rebooted already does nothing.

. ./boot.sh

: "${former_boot?}" # The boot id from before the reboot.

[ "$(boot_id)" = "$former_boot" ] || exit 0
sync
if [ "$(id -u)" = 0 ]; then set --; else set -- sudo -n; fi
text=$(with_reboot_command "$@" 2>&1 </dev/null) || fail "$text"
