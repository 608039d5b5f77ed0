# Serves an earlier configuration again, without the generator. If dcos_install.sh installs another package,
# it is replaced by the newest copy that installs this one. generate.sh has made these copies. Safe to repeat.
#
# Prints:
#   path      the newest served upgrade script that installs the package, if there is one
#   restored  the path of the copy, if dcos_install.sh was replaced
#   install   yes or no: whether dcos_install.sh installs the package in the end

. ../lib/served.sh
: "${dcos_version?}" # The version of the cluster.
: "${state_folder?}" # The folder for the state and the backups of runs.

enter_served_folder
report_upgrade_script "$dcos_version"

# shellcheck disable=SC2045 # Only ls sorts by time. The paths have no white space.
for copy in $(ls -t "$state_folder"/*.dcos_install.sh 2>/dev/null); do
  [ "$(installs_package dcos_install.sh)" = no ] || break
  [ "$(installs_package "$copy")" = yes ] || continue
  errors=$(write_like dcos_install.sh dcos_install.sh.new cat "$copy" 2>&1) ||
    fail "dcos_install.sh can't be restored: $errors"
  replace_file dcos_install.sh.new dcos_install.sh
  say restored "$copy"
done
say install "$(installs_package dcos_install.sh)"
