# Prints the id of the cluster, and each agent that this master has seen in the last hour. Changes nothing.

# The file is a copy of the znode /cluster-id (packages/bootstrap in dcos/dcos).
echo "clusterId=$(cat /var/lib/dcos/cluster-id 2>/dev/null)"

# dcos-history keeps the leader's /state-summary of the last hour, as one JSON text in each file
# (statebuffer.py in dcos/dcos). An agent appears there as slave(1)@10.0.1.7:5051.
#
# Only the running service removes old files. They stay when it is stopped, and after an upgrade to DC/OS 2.1,
# which has no such service. A copied file has a new time on disk, so the local time in its name must be
# recent too: 2020-06-01T10:00:00.000000.state-summary.json.
oldest=$(date -d '-1 hour' +%Y%m%d%H%M)
find /var/lib/dcos/dcos-history/ -name '*.state-summary.json' -mmin -60 2>/dev/null |
  awk -F / -v oldest="$oldest" '{ time = $NF; gsub(/[^0-9]/, "", time) } substr(time, 1, 12) >= oldest' |
  xargs -r cat 2>/dev/null | grep -ao 'slave([0-9]*)@[0-9.]*' | sort -u | sed 's/.*@/agent=/'
