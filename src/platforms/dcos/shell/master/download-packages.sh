# Downloads the packages of a configuration, as dcos_node_upgrade.sh does first. A package changes nothing
# until it is activated. Safe to repeat.

. ../../../../servers/host/shell/output.sh
: "${repository_url?}"   # The URL of genconf/serve.
: "${config_package?}"   # The id of the package dcos-config.
: "${metadata_package?}" # The id of the package dcos-metadata.

# shellcheck disable=SC1091 # The file belongs to DC/OS.
output=$(. /opt/mesosphere/environment.export &&
  pkgpanda fetch "--repository-url=$repository_url" "$config_package" "$metadata_package" 2>&1 </dev/null) ||
  fail 'pkgpanda fetch' "$output"
