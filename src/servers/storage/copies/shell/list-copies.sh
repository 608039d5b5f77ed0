# Lists the backups and kept disks of a server with their sizes, and the recovery that works on it. Read-only.
# shellcheck disable=SC2154 # The caller sets `data` and `log`.

. ./catalogue.sh

# Without a mount, these paths are the host's own, and have nothing of this server.
if [ -n "${container_name-}" ]; then
  for mounted in "$data_in_container" "$log_in_container"; do
    on_host "$mounted" >/dev/null || fail "the container $container_name is missing, or has no mount for $mounted"
  done
fi
# Below a folder that this account can't enter, each file seems to be absent.
for entered in "$data" "$log"; do
  until [ -e "$entered" ]; do entered=$(dirname "$entered"); done
  [ -x "$entered" ] || fail "can't list $entered" 'Permission denied'
done
say now "$(date +%s)"
say recovery "$(cat "$data/succession.recovery" 2>/dev/null)"
say_copies sizes
