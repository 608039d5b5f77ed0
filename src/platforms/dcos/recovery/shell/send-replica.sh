# Writes the files of a replica to the descriptor 3 as a tar, or nothing if there is no replica. Read-only.
. ./replica.sh
: "${backup?}" # The name of the backup that has it. Empty: the master's own replica.
: "${arrived?}" # So many bytes of the tar have arrived already. If any have, the checksum of the whole tar is printed.

if [ -n "$backup" ]; then
  find_kept_replica "$backup"
  replica=$kept_replica
fi
# Behind a link without a target, the replica only seems to be absent.
nearest=$replica
until [ -e "$nearest" ]; do
  [ ! -L "$nearest" ] || fail read "the link $nearest has no target: is its disk mounted?"
  nearest=$(dirname "$nearest")
done
if [ -e "$replica" ]; then
  stat -L -c %s "$replica"/* 2>/dev/null | awk '{ sum += $1 } END { exit (sum > 1073741824) }' ||
    fail read "$replica is larger than 1 GB"
  if [ "$arrived" = 0 ]; then
    # Status 1: a running Mesos has written meanwhile.
    text=$(tar -chf - -C "$replica" . 2>&1 >&3) || [ $? = 1 ] || fail read "$text"
  else
    tar -chf - -C "$replica" . 2>/dev/null | tail -c "+$((arrived + 1))" >&3
    # After a failure, there is no checksum that fits.
    say checksum "$({ tar -chf - -C "$replica" . 2>/dev/null || echo failed; } | cksum)"
  fi
  say sent yes
fi
show clusterId /var/lib/dcos/cluster-id
