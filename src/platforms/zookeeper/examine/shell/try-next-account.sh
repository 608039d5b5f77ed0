# Tries the data folders of a stopped server with the account of its next start. Prints nothing if that account is not
# known. Read-only.

. ../../../../servers/member/shell/as-server.sh
: "${unit?}"       # The systemd unit of the server. Empty: none.
: "${account?}"    # The account that `commands.start` names. Empty: none.
: "${try_access?}" # The text of try-access.sh.
: "${data?}"
: "${log?}"

unit_groups=
if [ -n "$unit" ]; then
  properties=$(systemctl show -p User -p Group -p SupplementaryGroups -p StateDirectory -p ExecStartPre "$unit" 2>/dev/null)
  # Such a unit corrects the owners at its start.
  ! printf '%s\n' "$properties" | grep -qE '^StateDirectory=.|^ExecStartPre=.*chown' || exit 0
  account=$(printf '%s\n' "$properties" | sed -n 's/^User=//p')
  unit_groups=$(printf '%s\n' "$properties" | sed -nE 's/^(Group|SupplementaryGroups)=//p')
fi
[ -n "$account" ] && find_named_account "$account" || exit 0
for group in $unit_groups; do groups=$groups,$group; done
say formerAccount "$account"
as_account "$try_access" "$data" "$log" </dev/null 2>/dev/null || :
