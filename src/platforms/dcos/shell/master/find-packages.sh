# Prints `missing` for each package of a configuration that the master has not downloaded yet. Read-only.

. ../../../../servers/host/shell/output.sh
: "${config_package?}"   # The id of the package dcos-config.
: "${metadata_package?}" # The id of the package dcos-metadata.

for package in "$config_package" "$metadata_package"; do
  [ -d "/opt/mesosphere/packages/$package" ] || say missing "$package"
done
