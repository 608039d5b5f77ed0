# Prints the addresses of this host, and the addresses that it finds for some names. Read-only.

. ../../../../servers/host/shell/output.sh
: "${names?}" # A list. The keys of their addresses are name0, name1, and so on.

# The hostname of BusyBox has no -I.
say own "$(hostname -I 2>/dev/null || ip -o addr | awk '{ sub("/.*", "", $4); print $4 }')"
eval "set -- $names"
index=0
for name do
  say "name$index" "$(getent ahosts "$name" | sed 's/ .*//' | sort -u)"
  index=$((index + 1))
done
