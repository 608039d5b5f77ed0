# Prints `status` and `diagnostic` of `dcos-etcdctl diagnostic`, or `lacks` if etcd is switched off on this
# master. Read-only.

. ../../../../servers/host/shell/output.sh

# Since 2.1.3, etcd runs only if the file etc/calico/calico_enabled exists. dcos-etcd.service names that file
# in ConditionPathExists (D2IQ-73299; packages/etcd in dcos/dcos).
required_file=$(systemctl cat dcos-etcd.service 2>/dev/null | sed -n 's/^ConditionPathExists=//p' | head -n 1)
case $required_file in
  /*)
    if [ ! -e "$required_file" ]; then
      say lacks "$required_file"
      exit 0
    fi
    ;;
esac

[ -x /opt/mesosphere/bin/dcos-etcdctl ] || fail 'there is no /opt/mesosphere/bin/dcos-etcdctl'
output=$(timeout 45 /opt/mesosphere/bin/dcos-shell dcos-etcdctl diagnostic 2>&1 </dev/null)
say status "$?"
printf %s "$output" | say64 diagnostic
