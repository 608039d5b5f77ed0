# Prints the files of the systemd units that could start a server with this zoo.cfg. Read-only.

. ../../../../servers/host/shell/output.sh
. ../../../../servers/member/discover/shell/systemd.sh
: "${zoo_cfg?}" # It does not exist yet.

[ -d /run/systemd/system ] || exit 0
for unit_file in $(service_files); do
  # A unit that names no file of settings leaves that to its script.
  named=$(grep -ohE '^ExecStart=.*/[^ "=:]+\.(cfg|properties) *$' "$unit_file" | sed 's/ *$//; s/.* //')
  if [ -z "$named" ] || [ "$(readlink -m "$named")" = "$(readlink -m "$zoo_cfg")" ]; then say unitFile "$unit_file"; fi
done
