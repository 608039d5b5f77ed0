# What the scripts in genconf/serve install. Call these functions in that folder.

# script_installs SCRIPT PACKAGE: true if SCRIPT installs the package. Since 1.10 a script can name a list of packages
# instead of each package.
script_installs() {
  [ -r "$1" ] || return 1
  ! grep -qF -e "$2" "$1" || return 0
  for package_list in package_lists/*.package_list.json; do
    [ -r "$package_list" ] || continue
    list_name=${package_list##*/}
    if grep -qF -e "$2" "$package_list" && grep -qF -e "${list_name%%.*}" "$1"; then return 0; fi
  done
  return 1
}

# Prints the number of upgrade scripts that install another configuration than dcos_install.sh does.
count_earlier_scripts() {
  earlier=0
  for upgrade_folder in upgrade/*/; do
    [ -d "$upgrade_folder" ] || continue
    named=$(grep -os 'dcos-config--setup_[0-9a-f]*' "${upgrade_folder}dcos_node_upgrade.sh" | head -n 1)
    if [ -z "$named" ] || ! script_installs dcos_install.sh "$named"; then earlier=$((earlier + 1)); fi
  done
  echo "$earlier"
}
