# Asks an Exhibitor that has just started to start ZooKeeper at once. Left alone, Exhibitor starts ZooKeeper
# at its first check, 30 s later. That check also remains the way out: no function here fails an action.
#
# Exhibitor reports `serving` at its second check, and up to DC/OS 2.1.0 the other services of the master wait for that.
# With the real Exhibitor of DC/OS 1.9.10, a request lets ZooKeeper serve after 2.6 s instead of 31 s, and the report
# comes after 31 s instead of 60 s. The services still wait for a check at which ZooKeeper has a quorum.
#
# This script runs on the master, so it needs no open port, and goes on if Succession is killed. It asks only a process
# with the planned server list, so the assumptions of the proof stay true.
#
# These facts are from the source of dcos/exhibitor, and were not tried. They hold for f665447 (DC/OS 1.9 and 1.10),
# 4965c0c (1.11 to 2.0) and e6e232e (2.1 and 2.2).
#
# - No request can come before the server list is loaded, because the web server starts last (ExhibitorMain).
# - A request writes myid and zoo.cfg, and runs `zkServer.sh start`. Exhibitor stays `latent` until its first check
#   (StartInstance).
# - A second request kills no server. But it ends a zkServer.sh that still runs, and could so lose zk.pid (ProcessMonitor).
# - Without a quorum, ZooKeeper is first restarted at the third check, after 90 s (MonitorRunningInstance).
# - If ZooKeeper does not listen yet at the first check, Exhibitor kills it and starts it again (KillRunningInstance).
#   That is usual with one master, where Exhibitor checks every 2 s.

. ./master.sh
. ./exhibitor-request.sh

exhibitor_api=localhost:8181/exhibitor/v1
# The name of the Exhibitor process that this script ends. It is never asked: it could start a ZooKeeper with
# the former configuration.
ending_exhibitor=
# The name of the process that has passed is_new_exhibitor.
new_exhibitor=
# The name of the process that needs no further request. Each process is asked to start ZooKeeper at most once.
settled_exhibitor=
# Why the newest process has not been asked yet. Empty if there is nothing to report.
exhibitor_silence=

# Prints the name of Exhibitor's process, or nothing if there is none.
exhibitor_process() {
  exhibitor_pid=$(unit_property MainPID dcos-exhibitor.service) || return 0
  [ "${exhibitor_pid:-0}" -eq 0 ] || process_name "$exhibitor_pid"
}

# Prints the login for curl, if Exhibitor has a password. Exhibitor reads the same file, which has the line
# `admin: PASSWORD,admin` in the syntax of Java properties (exhibitor_realm in gen/dcos-config.yaml).
exhibitor_login() {
  sed -n '/^admin:/ { s/^admin: *//; s/\\\(.\)/\1/g; s/ *,.*//; s/[\\"]/\\&/g; s/.*/user = "admin:&"/p; }' \
    /opt/mesosphere/etc/exhibitor_realm 2>/dev/null
}

# call_exhibitor PATH SECONDS: true if Exhibitor answers with HTTP status 200. Sets `reply`, `reply_status`,
# and for a failure `reply_fault`.
call_exhibitor() {
  reply_status=none
  if reply=$(exhibitor_login | request_exhibitor "$exhibitor_api/$1" "$2" 2>&1); then
    reply_status=${reply##*[!0-9]}
    reply_fault="$1 answers with HTTP status $reply_status"
  else
    reply_fault="$1: $(printf %s "$reply" | grep -a -m 1 -o 'curl: .*' | cut -c 1-200)"
  fi
  [ "$reply_status" = 200 ]
}

# is_new_exhibitor LIST: true if the present process of Exhibitor has yet to start ZooKeeper, and would start it
# with LIST. A fenced master, which does not start at boot, has no such process.
is_new_exhibitor() {
  [ "$(list_loaded)" = "$1" ] && [ "$(list_on_disk)" = "$1" ] && starts_at_boot && ! find_zookeeper
}

# exhibitor_stays NAME: true if this is still the process of Exhibitor, and systemd is not stopping it.
exhibitor_stays() {
  # In DC/OS 2.2 the unit is `activating` until ZooKeeper listens (ExecStartPost in dcos-exhibitor.service).
  case $(unit_state dcos-exhibitor.service) in
    active | activating) [ "$(exhibitor_process)" = "$1" ] ;;
    *) return 1 ;;
  esac
}

# ask_new_exhibitor LIST: one attempt, for a loop. Does nothing while no new Exhibitor answers.
#
# It reads Exhibitor's state first, because a read can be repeated without harm until Exhibitor answers. And
# only a `latent` Exhibitor is asked: after its first check, Exhibitor starts ZooKeeper by itself.
ask_new_exhibitor() {
  candidate=$(exhibitor_process)
  case $candidate in
    '' | "$ending_exhibitor" | "$settled_exhibitor") return 0 ;;
    "$new_exhibitor") ;;
    *) is_new_exhibitor "$1" || return 0 ;;
  esac
  new_exhibitor=$candidate
  if ! call_exhibitor cluster/state 3; then
    exhibitor_silence=$reply_fault
    # A refused login stays refused.
    case $reply_status in 401 | 403) settled_exhibitor=$candidate ;; esac
    return 0
  fi
  exhibitor_stays "$candidate" || return 0
  settled_exhibitor=$candidate
  exhibitor_silence=
  case $reply in
    *'"latent"'*) ;;
    *)
      exhibitor_silence='it has made its first check already'
      return 0
      ;;
  esac
  if call_exhibitor cluster/start 10; then
    say did 'asked the new Exhibitor to start ZooKeeper at once'
  else
    say did "the request to start ZooKeeper at once failed, so the step waits for Exhibitor's check: $reply_fault"
  fi
}

# Says why Exhibitor was not asked, if an attempt has failed.
report_unasked_exhibitor() {
  [ -z "$exhibitor_silence" ] ||
    say did "Exhibitor was not asked to start ZooKeeper at once: $exhibitor_silence"
}

# await_command PID ATTEMPT...: waits for a command in the background, and returns its exit status. Meanwhile
# it runs the command ATTEMPT five times a second.
#
# The commands that start Exhibitor can wait for it: dcos_node_upgrade.sh of 1.9, and every
# blocking start of the unit in 2.2 until ZooKeeper listens.
await_command() {
  awaited_pid=$1
  shift
  while kill -0 "$awaited_pid" 2>/dev/null; do
    "$@"
    sleep 0.2
  done
  wait "$awaited_pid"
}
