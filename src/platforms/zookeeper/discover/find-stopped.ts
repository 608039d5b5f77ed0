// Shell text that finds a ZooKeeper server that does not run, by its files.

/** Other units name ZooKeeper too, such as those of exporters. */
const starts = '^[^#;]*(QuorumPeerMain|ZOOMAIN|zkServer\\.sh|/zookeeper-server|/init\\.d/zookeeper)';
const unitFolders =
  '/etc/systemd/system /etc/systemd/system/*.wants /run/systemd/generator.late /usr/lib/systemd/system /lib/systemd/system';

/** A shell function that prints the file of each systemd unit that starts ZooKeeper. Instances of a template are in `*.wants`. */
export const serviceFiles = `service_files() {
  for folder in ${unitFolders}; do grep -lsE '${starts}' "$folder"/*.service; done | awk -F / '!/@\\.service$/ && !seen[$NF]++'
}
`;

const usualPlaces =
  '/etc/zookeeper/conf/zoo.cfg /etc/zookeeper/zoo.cfg /opt/*/conf/zoo.cfg /usr/local/*/conf/zoo.cfg /opt/*/config/zookeeper.properties /etc/kafka/zookeeper.properties';

/** A shell function that prints those of the named files that have a server list, or the transaction logs of a standalone server, each once. */
export const filterSettingsFiles = `with_list() {
  while IFS= read -r name; do
    if grep -qsE '^[[:space:]]*(server\\.|dynamicConfigFile)' "$name" ||
      ls "$(sed -n 's/^dataDir=//p' "$name" 2>/dev/null)"/version-2/log.* >/dev/null 2>&1 ||
      ls "$(sed -n 's/^dataLogDir=//p' "$name" 2>/dev/null)"/version-2/log.* >/dev/null 2>&1
    then stat -L -c '%d:%i %n' "$name"; fi
  done | awk '!seen[$1]++ { sub(/^[^ ]* /, ""); print }'
}
`;

/**
 * Shell functions. `stopped_unit` prints the file of the systemd unit that starts ZooKeeper. `stopped_files UNIT_FILE` prints each
 * settings file with a server list: the one of the unit, or else those in usual places. `likely_jars UNIT_FILE ZOO_CFG` prints
 * classpaths and jars, line by line.
 */
export const findStopped = `stopped_unit() { service_files | head -n 1; }
stopped_files() {
  found=
  if [ -n "$1" ]; then
    found=$({
      grep -ohE '/[^ "=:]+\\.(cfg|conf|properties)' "$1"
      sed -n 's|^ExecStart=[^/]*\\(/[^ ]*\\)/bin/zkServer\\.sh.*|\\1/conf/zoo.cfg|p' "$1"
    } | with_list | head -n 1)
  fi
  if [ -n "$found" ]; then printf '%s\\n' "$found"; else ls -d ${usualPlaces} 2>/dev/null | with_list; fi
}
likely_jars() {
  [ -z "$1" ] || tr '=: "' '\\n\\n\\n\\n' <"$1"
  above=$(dirname "$(dirname "$2")")
  for folder in "$above" "$above"/lib* /usr/lib/zookeeper /usr/share/java /usr/share/java/*; do
    ls "$folder"/*zookeeper-3.*.jar 2>/dev/null
  done
}
`;
