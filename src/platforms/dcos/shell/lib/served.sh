# Functions for genconf/serve on the bootstrap node. From this folder, hosts download dcos_install.sh, the
# scripts upgrade/<32 hex digits>/dcos_node_upgrade.sh, and the packages that these scripts name.

. ./bootstrap.sh
. ./served-scripts.sh
: "${directory?}" # The folder of the generator.
: "${package?}"   # The id of the configuration package that the served scripts should install.

# Goes to genconf/serve. If the generator has never run, the script ends here and prints nothing.
enter_served_folder() {
  enter_generator_folder "$directory"
  cd genconf/serve 2>/dev/null || exit 0
}

# installs_package SCRIPT: prints yes if SCRIPT installs the package, otherwise no.
installs_package() {
  if script_installs "$1" "$package"; then echo yes; else echo no; fi
}

# report_upgrade_script VERSION: prints `path` of the newest upgrade script that installs the package on
# nodes of this DC/OS version, or nothing. Each script names the version that it expects
# (dcos_installer/upgrade.py in dcos/dcos).
report_upgrade_script() {
  # shellcheck disable=SC2045 # Only ls sorts by time. The paths have no white space.
  for script in $(ls -t upgrade/*/dcos_node_upgrade.sh 2>/dev/null); do
    if [ "$(installs_package "$script")" = yes ] && grep -qF -e "from $1 to $1." "$script"; then
      say path "$script"
      break
    fi
  done
}
