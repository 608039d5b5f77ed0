# Lowers the priority of heavy work, so that a server on this host gets the processor first.
#
# The checks of files and the copies of a run's backup use it. A second server does not, because it must copy the data
# within time limits. Between control groups with a `cpu` controller, as with containers, their weights decide instead.

# start_ticks PID: prints when the process began, in ticks of 10 ms since the boot.
start_ticks() { sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20; }

# Lowers the priority of this script's session. With kernel.sched_autogroup_enabled, as on Debian and Ubuntu, `nice` counts
# only within a session, so it does not help a server in another one (sched(7)).
#
# sshd gives each command a new session. One that began more than 2 s before this script, or that has the server `pid`, belongs
# to other programs too, and stays as it is. Never start a member after this: it would keep the priority.
give_way() (
  session=$(sed 's/.*) //' "/proc/$$/stat" | cut -d ' ' -f 4)
  session_ticks=$(start_ticks "$session")
  if [ -n "$session_ticks" ] && [ "$(($(start_ticks $$) - session_ticks))" -le 200 ] &&
    [ "$(cat "/proc/$$/autogroup")" != "$(cat "/proc/${pid:-0}/autogroup")" ]; then
    echo 10 >"/proc/$$/autogroup" || :
  fi
) 2>/dev/null
