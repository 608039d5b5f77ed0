# Prints the unit of each detached action that runs on this host, one on a line.

text=$(systemctl list-units --all --no-legend --no-pager --plain 'succession-*.service' 2>&1) ||
  { echo "$text" >&2; exit 20; }
printf '%s\n' "$text" | grep -E ' (running|start|stop[a-z-]*) ' | grep -o 'succession-[^ ]*[.]service' || true
