# Prints the containers that can have a stopped server, and the units that create such a container. Read-only.

. ../../../../servers/host/shell/output.sh
. ../../../../servers/member/discover/shell/find-container.sh

for engine in docker podman; do
  command -v "$engine" >/dev/null 2>&1 || continue
  # A question would make systemd start the daemon, and with it each container that has a restart policy.
  [ "$engine" != docker ] || grep -qs '^dockerd' /proc/[0-9]*/comm || continue
  # shellcheck disable=SC2016 # The inner shell expands it.
  listed=$(timeout 5 sh -c 'exec "$@"' sh "$engine" ps --all --no-trunc --format '{{.ID}} {{.Names}} {{.Image}} {{.Command}}' 2>/dev/null) ||
    say silent "$engine"
  for candidate in $(printf '%s\n' "$listed" | grep -iE 'zoo|zk' | cut -d ' ' -f 1 | head -n 10); do
    described=$(echo "$candidate" | container_of -)
    [ -n "$described" ] || continue
    say container "$described"
    say starter "$(starter_of "$described")"
    # The values of variables can be passwords.
    say words "$("$engine" inspect -f '{{range .Args}}{{println .}}{{end}}{{range .Config.Env}}{{println .}}{{end}}' "$candidate" |
      sed -nE 's/^(ZOO[A-Z0-9_]*=).+/\1set/p; /^\/[^ ]*\.(cfg|properties)$/p')"
  done
done

for unit_file in /etc/systemd/system/*.service /run/systemd/generator/*.service; do
  if grep -qsE '^ExecStart=.*(docker|podman) (.* )?run ' "$unit_file" &&
    grep -qE 'QuorumPeerMain|zkServer\.sh|[ /-]zookeeper(:(3|[4-9]\.|latest)|@)|ZOO_(MY|SERVER)_ID' "$unit_file"; then
    say unit "${unit_file##*/}"
  fi
done
