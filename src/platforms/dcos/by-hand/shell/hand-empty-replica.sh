# A new leader of Mesos asks the replicas only once, and an empty one gives no vote. So old masters start first.

. ./hand-basics.sh

# mesos_after HOST...: while Mesos has no log on this host, its start waits up to a minute for these masters.
# They listen a moment before their replicas vote.
mesos_after() (
  folder=/run/systemd/system/dcos-mesos-master.service.d
  all_answer=$(printf "curl -ks -m 2 http${TOKEN:+s}://%s:5050/health && " "$@")
  script="ls -d /var/lib/dcos/mesos/master/*replicated_log || until $all_answer sleep 5; do sleep 1; done"
  printf '[Service]\nExecStartPre=-/usr/bin/timeout 60 /bin/sh -c "%s"\n' "$script" |
    sudo sh -c "mkdir -p $folder && cat >$folder/by-hand.conf && systemctl daemon-reload"
  verdict $? "can't write into $folder"
)
