# Before each service, `bootstrap` waits for the ZooKeepers of the server list. When they serve, it writes the time of
# zk.pid to a file, and it waits no more while that time is right (`try_shortcut` in dcos_internal_utils/exhibitor.py,
# DC/OS 1.9 to 2.1.0). So this mark lapses when ZooKeeper restarts.

mark=/var/lib/dcos/bootstrap/exhibitor_pid_stat
pid_file=/var/lib/dcos/exhibitor/zk.pid

pid_file_time() {
  date -r "$pid_file" +%s%N 2>&1
}

# True if `bootstrap` lets the services of this master start, whatever the other masters do.
has_valid_mark() {
  [ "$(cat "$mark" 2>/dev/null)" = "$(pid_file_time)" ]
}
