# Prints whether a machine has DC/OS and databases, and the free space for kept files and for Mesos' logs. Read-only.
. ../../shell/lib/master.sh
. ../../../../servers/host/shell/space.sh

if is_installed; then say isInstalled yes; else say isInstalled no; fi
for store in cockroach etcd; do print_unless_empty "/var/lib/dcos/$store/"; done | sed 's/^/databases=/'
say keptSpace "$(space_of "$kept_root")"
say mesosSpace "$(space_of "$(mesos_work_dir)")"
