# Turns a script that installs the package which the generator has just made into one that installs an earlier
# package.
#
# This works because the generator never deletes a package, and because two scripts of one DC/OS build differ
# only in the id of the packages dcos-config and dcos-metadata, and since 1.10 in the id of their list of
# packages (gen/cloud-config.yaml and dcos_installer/upgrade.py in dcos/dcos).

. ./served.sh
: "${made_package?}" # The package that the generator has made; `package` is the one to install instead.
: "${made_id?}"      # The end of made_package: `setup_` and hex digits, so it is safe in a sed command.
: "${wanted_id?}"    # The same for `package`.

# Fails if the wanted packages are not served. Sets `edit`, the sed commands that exchange the ids.
prepare_rewrite() {
  for name in dcos-config dcos-metadata; do
    [ -r "packages/$name/$name--$wanted_id.tar.xz" ] || fail "$name--$wanted_id is not served any more"
  done
  edit="s/$made_id/$wanted_id/g"
  for made_list in package_lists/*.package_list.json; do
    grep -qsF "$made_package" "$made_list" || continue
    for wanted_list in package_lists/*.package_list.json; do
      [ "$(sed "$edit" "$made_list")" = "$(cat "$wanted_list")" ] || continue
      made_list=${made_list##*/}
      wanted_list=${wanted_list##*/}
      edit="$edit;s/${made_list%%.*}/${wanted_list%%.*}/g"
      break 2
    done
  done
}

# rewrite_script SCRIPT FILE: writes the edited SCRIPT to FILE, which can be SCRIPT itself.
rewrite_script() {
  errors=$(write_like "$1" "$2.new" sed "$edit" "$1" 2>&1) || fail "$errors"
  if [ "$(installs_package "$2.new")" != yes ]; then
    rm -f "$2.new"
    fail "$1 does not name the package"
  fi
  replace_file "$2.new" "$2"
}
