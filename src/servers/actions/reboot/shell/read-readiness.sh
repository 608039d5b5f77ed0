# Prints what decides whether a host can be rebooted. Read-only. The script before this one sets `data` and `log`.

. ./boot.sh
. ./find-erased.sh

say boot "$(boot_id)"
if [ "$(id -u)" = 0 ] || with_reboot_command sudo -n -l >/dev/null 2>&1; then say allowed yes; else say allowed no; fi
if has_systemd || reboot_program >/dev/null; then say possible yes; else say possible no; fi
say command "$(with_reboot_command echo)"
# shellcheck disable=SC2154 # See above.
for data_path in "$data/version-2" "$log/version-2" "$data/myid"; do
  say_erased data "$data_path"
done
find "$data/version-2/" "$log/version-2/" -maxdepth 1 -type l 2>/dev/null | head -n 50 | while IFS= read -r data_path; do
  say_erased data "$data_path"
done
