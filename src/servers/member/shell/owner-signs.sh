# Finds signs of programs that manage a server without being its service manager. Read-only.

. ../../host/shell/output.sh
: "${agent_pattern?}" # Matches a whole argument of a process of such a program.

# say_owner_signs PID
# Prints each such argument. Also prints "pod" if the server with this process is what a pod of Kubernetes runs:
# it is process 1, or in a container of this host. PID can be empty.
say_owner_signs() {
  signs=$(cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\0' '\n' | grep -axE -e "$agent_pattern")
  [ -z "$signs" ] || printf '%s\n' "$signs" | sort -u | head -n 20 | sed 's/^/ownerSign=/'
  if grep -qsa KUBERNETES_SERVICE_HOST= "/proc/${1:-0}/environ" &&
    { [ "$1" = 1 ] || grep -qsE '^NSpid:([[:space:]]+[0-9]+){2}' "/proc/$1/status"; }; then
    say ownerSign pod
  fi
}
