# Prints what this machine is, and where some names lead for its server. Read-only. `read-machine.ts` explains each key.

. ../../../../servers/member/shell/host.sh
. ../../../../remote/shell/machine-identity.sh

: "${names?}" # The names to resolve, as a list.

say identity "$(machine_identity)"
PATH=$PATH:/usr/sbin:/sbin ip -o addr show scope global | awk '{ sub(/\/.*/, "", $4); print "own=" $2 " " $4 }'
awk '$1 == "nameserver" { print "nameServer=" $2 }' /etc/resolv.conf 2>/dev/null

eval "set -- $names"
for name do
  # A stopped container can't resolve a name, so its host does. Status 2 means that the name has no address.
  answer=$(beside_server getent ahosts "$name" 2>/dev/null </dev/null)
  case $? in
    0 | 2) ;;
    *) answer=$(getent ahosts "$name" 2>/dev/null) ;;
  esac
  printf '%s\n' "$answer" | awk -v name="$name" 'NF > 0 && !seen[$1]++ { print "leads=" name " " $1 }'
done
