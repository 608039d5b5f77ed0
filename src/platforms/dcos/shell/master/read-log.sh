# Sets `text` to the end of the log of ZooKeeper, and `log_source` to where that was found. Read-only.

# shellcheck disable=SC2034 # read-trouble.sh reads them.

# DC/OS sends the log to the journal of Exhibitor. What Java prints before that is in the file.
log_source='the journal of dcos-exhibitor'
text=$(
  journalctl -q -u dcos-exhibitor.service -n 5000 -o cat --no-pager 2>/dev/null
  tail -n 20000 /var/lib/dcos/exhibitor/zookeeper/zookeeper.out 2>/dev/null
)
