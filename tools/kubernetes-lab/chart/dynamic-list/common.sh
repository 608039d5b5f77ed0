# Sourced by the scripts of the value `dynamicList`. DOMAIN, the name of the headless Service, has the addresses of the Ready pods.
set -eu
id=$((${HOSTNAME##*-} + 1))
zoo_cfg=/data/conf/zoo.cfg
java=(java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -cp '/opt/zookeeper:/opt/zookeeper/lib/*')

own_line() { echo "server.$id=$HOSTNAME.$DOMAIN:2888:3888:$1;2181"; }
has_ready_pod() { getent hosts "$DOMAIN" >/dev/null; }
client() { LOG_LEVEL=OFF "${java[@]}" org.apache.zookeeper.ZooKeeperMain -server "$DOMAIN:2181" "$@"; }
list_file() { sed -n 's/^dynamicConfigFile=//p' $zoo_cfg; }
