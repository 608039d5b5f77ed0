# Prints `path` of the newest served upgrade script that installs the package, or nothing. Read-only.

. ../lib/served.sh
: "${dcos_version?}" # The version of the cluster.

enter_served_folder
report_upgrade_script "$dcos_version"
