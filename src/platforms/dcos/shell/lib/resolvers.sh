# A regular expression for the name servers that spartan and dcos-net provide on each node. They answer only
# while DC/OS runs on that node.
# shellcheck disable=SC2034 # The scripts read it.
cluster_resolvers='198\.51\.100\.[123]'
