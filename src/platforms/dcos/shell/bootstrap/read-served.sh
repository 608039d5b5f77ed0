# Prints what the bootstrap node serves of a configuration. Read-only.
#
# Prints:
#   script   yes if the upgrade script exists
#   install  yes or no: whether dcos_install.sh installs the package
#   upgrade  the same for the upgrade script
#   url      the HTTP status of the upgrade script, requested from this node
# and files of the package, each under its name.

. ../lib/served.sh
. ../lib/http-status.sh
: "${upgrade_url?}"    # The URL of the upgrade script.
: "${upgrade_script?}" # Its path, relative to genconf/serve.
: "${detect_files?}"   # The scripts such as bin/detect_ip in a package, with spaces between them.

enter_served_folder
if [ -r "$upgrade_script" ]; then
  say script yes
fi
say install "$(installs_package dcos_install.sh)"
say upgrade "$(installs_package "$upgrade_script")"
report_http_status "$upgrade_url"

config_archive=packages/dcos-config/$package.tar.xz
for file in etc/user.config.yaml etc/master_list etc/exhibitor $detect_files; do
  tar -xJOf "$config_archive" --wildcards "*$file" 2>/dev/null | say64 "${file#*/}"
done
metadata_archive=packages/dcos-metadata/dcos-metadata--${package##*--}.tar.xz
tar -xJOf "$metadata_archive" --wildcards '*etc/dcos-version.json' 2>/dev/null | say64 dcos-version.json
