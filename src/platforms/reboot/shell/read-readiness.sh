# Prints what decides whether a host can be rebooted. Read-only. The script before this one sets `data` and `log`.

. ./boot.sh

say boot "$(boot_id)"
if [ "$(id -u)" = 0 ] || with_reboot_command sudo -n -l >/dev/null 2>&1; then say allowed yes; else say allowed no; fi
if has_systemd || reboot_program >/dev/null; then say possible yes; else say possible no; fi
say command "$(with_reboot_command echo)"
# shellcheck disable=SC2154 # See above.
for folder in "$data" "$log"; do
  case $(stat -f -c %T "$folder" 2>/dev/null) in
    tmpfs | ramfs) say inMemory "$folder" ;;
  esac
done
