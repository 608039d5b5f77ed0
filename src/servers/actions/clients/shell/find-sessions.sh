# Prints the first line of the server's logs that has the address of each wanted session. Read-only.

. ../../../member/shell/server-log.sh

: "${sessions?}" # The ids, such as 0x100000a3c2d0001, with a space between them.

if alive; then
  journal_unit=$(sed -n 's|.*/\([^/]*\.service\).*|\1|p' "/proc/$pid/cgroup" 2>/dev/null | head -n 1)
fi
recent_log 10080
{
  printf '%s\n' "$sessions" "$text"
  # The files reach further back than `text`. Only the audit log has each client that writes.
  {
    printf '%s\n' "$files"
    [ -z "$pid" ] || find "/proc/$pid/fd/" -lname '*audit*.log'
  } 2>/dev/null | while IFS= read -r file; do
    [ ! -f "$file" ] || tail -c 50000000 "$file" | grep -aF 0x
  done
} | awk '
  NR == 1 { for (at = 1; at <= NF; at++) wanted[$at] = 1; next }
  /for client |address =? ?[^ ]*\/|\tip=/ && match($0, /[sS]ession(id)?[ =]+0x[0-9a-f]+/) {
    id = substr($0, RSTART, RLENGTH)
    sub(/.*[ =]/, "", id)
    if (id in wanted) { delete wanted[id]; print "line=" substr($0, 1, 600) }
  }'
