# Functions for genconf/serve on the bootstrap node. From this folder, hosts download dcos_install.sh, the
# scripts upgrade/<32 hex digits>/dcos_node_upgrade.sh, and the packages that these scripts name.

. ./bootstrap.sh
: "${directory?}" # The folder of the generator.
: "${package?}"   # The id of the configuration package that the served scripts should install.

# Goes to genconf/serve. If the generator has never run, the script ends here and prints nothing.
enter_served_folder() {
  enter_generator_folder "$directory"
  cd genconf/serve 2>/dev/null || exit 0
}

# installs_package SCRIPT: prints yes if SCRIPT installs the package, otherwise no. Since 1.10 a script can
# name a list of packages instead of each package.
installs_package() {
  if [ ! -r "$1" ]; then
    echo no
    return
  fi
  if grep -qF -e "$package" "$1"; then
    echo yes
    return
  fi
  for package_list in package_lists/*.package_list.json; do
    [ -r "$package_list" ] || continue
    list_name=${package_list##*/}
    if grep -qF -e "$package" "$package_list" && grep -qF -e "${list_name%%.*}" "$1"; then
      echo yes
      return
    fi
  done
  echo no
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
