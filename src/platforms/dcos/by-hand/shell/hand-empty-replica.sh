# A new leader of Mesos asks the replicas only once, and an empty one gives no vote. So old masters start first.

. ./hand-basics.sh

# mesos_after HOST...: while Mesos has no log on this host, its start waits up to a minute for these masters.
# They listen a moment before their replicas vote.
mesos_after() (
  d=/run/systemd/system/dcos-mesos-master.service.d; all=$(for m; do printf '%s' "curl -ks -m 2 http${TOKEN:+s}://$m:5050/health && "; done)
  printf '[Service]\nExecStartPre=-/usr/bin/timeout 60 /bin/sh -c "%s"\n' "ls -d /var/lib/dcos/mesos/master/*replicated_log || until $all sleep 5; do sleep 1; done" |
    sudo sh -c "mkdir -p $d && cat >$d/by-hand.conf && systemctl daemon-reload"; ended $? "can't write into $d"
)
