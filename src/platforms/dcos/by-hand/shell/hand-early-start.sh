# The shortcuts that start the services of a master early. shortcuts/open-gate.sh explains the file.

. ./hand-basics.sh

# A new Exhibitor has the list only after the former ZooKeeper has ended.
serves() { has_list "$(me)" "$1" && { zk "$(me)" srvr | grep -q Mode: || no 'ZooKeeper does not serve here'; }; }
mesos_runs() { case $(systemctl show -p SubState dcos-mesos-master) in *=running) return ;;
  *=auto-restart) sudo systemctl restart --no-block dcos-mesos-master ;; esac; no 'Mesos has not started here'; }

# start_early LIST
start_early() (
  f=/var/lib/dcos/bootstrap/exhibitor_pid_stat; retry serves "$1" || return
  sudo sh -c "cp -p $f $f.new && t=\$(date -r /var/lib/dcos/exhibitor/zk.pid +%s%N) && printf %s \$t >$f.new && sync && mv $f.new $f"
  ended $? "can't replace $f. Go on with the check. If that stops too, take the way back, and plan with --no-shortcuts" && retry mesos_runs
)
