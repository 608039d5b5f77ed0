# Prints the boot id, and the record that an earlier attempt has written before its reboot. Read-only.
# The script before this one sets `reboot_file`.

. ./boot.sh

say boot "$(boot_id)"
# shellcheck disable=SC2154 # See above.
say record "$(cat "$reboot_file" 2>/dev/null)"
