# Finds the service of a stopped server in the files of runit and supervisord. Read-only.
# These are probes of discovery, which sets `file` to the path of the server's zoo.cfg.

# names_server TEXT
# Succeeds if this command or script starts a server, and names no settings of another one.
names_server() {
  printf '%s\n' "$1" | grep -qE '^[^#]*(QuorumPeerMain|zkServer\.sh|zookeeper-server-start)' || return 1
  named=$(printf '%s\n' "$1" | grep -oE '/[^ "=:]+\.(cfg|properties)' | grep -v log4j | tail -n 1)
  # shellcheck disable=SC3013,SC2154 # dash, bash and BusyBox have -ef. Discovery sets `file`.
  [ -z "$named" ] || [ "$named" -ef "$file" ]
}

# Prints the real folder of each such service that a runsv watches.
runit_services() {
  for service in /etc/service/* /var/service/* /service/*; do
    if names_server "$(cat "$service/run")" && sv status "$service" >/dev/null; then readlink -f "$service"; fi
  done | sort -u
}

# Prints each such program that supervisord has loaded under its own name, and so in no group.
supervised_programs() {
  cat /etc/supervisord.conf /etc/supervisor/supervisord.conf /etc/supervisor/conf.d/* /etc/supervisord.d/* |
    awk '/^\[/ { name = "" }
      /^\[program:/ { name = substr($0, 10, index($0, "]") - 10) }
      name != "" && /^command[ \t]*[=:]/ { print name, $0 }' |
    while read -r name text; do
      if names_server "$text" && supervisorctl avail </dev/null | grep -q "^$name "; then echo "$name"; fi
    done
}
