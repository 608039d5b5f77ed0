# Prints the id of the cluster, and each agent that this master has seen in the last hour. Changes nothing.

# The file is a copy of the znode /cluster-id (packages/bootstrap in dcos/dcos).
echo "clusterId=$(cat /var/lib/dcos/cluster-id 2>/dev/null)"

# dcos-history keeps the leader's /state-summary of the last hour, as one JSON text in each file
# (statebuffer.py in dcos/dcos). An agent appears there as slave(1)@10.0.1.7:5051. DC/OS 2.1 has no such
# service.
cat /var/lib/dcos/dcos-history/*/*.state-summary.json 2>/dev/null |
  grep -ao 'slave([0-9]*)@[0-9.]*' | sort -u | sed 's/.*@/agent=/'
