# Prints which files of a master, besides the data of ZooKeeper, a reboot would take away. Read-only.

. ../lib/master.sh
. ../../../../servers/actions/reboot/shell/find-erased.sh

for path in "$(mesos_work_dir)" /var/lib/dcos /var/lib/dcos/cockroach /var/lib/dcos/etcd; do
  say_erased data "$path"
done
for path in "$exhibitor_file" /etc/mesosphere; do
  say_erased configuration "$path"
done
