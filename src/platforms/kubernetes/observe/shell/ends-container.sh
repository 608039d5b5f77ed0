# Finds out whether the container ends with its server. Changes nothing.
# Prints `keeper=NAME` for a process that could outlive the server, and `mayKill=yes` if this account may end the server.
#
# In a container, the parent of the main process has the id 0. Between that process and the server, there may only be shells
# and small init programs that wait for this one child.

. ../../../../servers/member/shell/host.sh

parent_of() { sed -n 's/^PPid:[[:space:]]*//p' "/proc/$1/status"; }

alive || fail stopped 'its server does not run'
if kill -0 "$pid" 2>/dev/null; then say mayKill yes; else say mayKill no; fi
parent=$(parent_of "$pid")
while [ "$parent" != 0 ]; do
  program=$(readlink "/proc/$parent/exe") || program=$(cat "/proc/$parent/comm") || fail process "can't read /proc/$parent"
  children=$(grep -ls "^PPid:[[:space:]]*$parent\$" /proc/[0-9]*/status | grep -c .)
  case ${program##*/}:$children in
  sh:1 | bash:1 | dash:1 | busybox:1 | tini:1 | tini-static:1 | dumb-init:1 | catatonit:1) ;;
  *) say keeper "${program##*/}" ;;
  esac
  parent=$(parent_of "$parent")
done
