# Prints the size of this member's newest snapshot in bytes. A seed receives about as much. Read-only.

. ../../../servers/member/shell/host.sh

newest=
for file in "$data"/version-2/snapshot.*; do
  # shellcheck disable=SC3013 # The shells of all supported hosts have -nt.
  if [ -z "$newest" ] || [ "$file" -nt "$newest" ]; then
    newest=$file
  fi
done
say size "$(stat -c %s "$newest" 2>/dev/null)"
