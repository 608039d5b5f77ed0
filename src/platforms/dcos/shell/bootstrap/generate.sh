# Runs the generator, and ends with its status. Safe to repeat.
#
# Prints the generator's output. If config.yaml has not changed meanwhile, then also prints `generatedFrom`,
# its SHA-256, and `installer`: new if the generator has written dcos_install.sh, otherwise old.

. ./generator-call.sh
: "${directory?}"      # The folder of the generator.
: "${generator?}"      # The file name of the generator.
: "${dcos_version?}"   # The version of the cluster, which the upgrade script will expect on each node.
: "${state_folder?}"   # The folder for the state and the backups of runs.
: "${installer_copy?}" # The path for a copy of the present dcos_install.sh, in that folder.

set -u
cd "$directory" || exit 90

# The generator overwrites dcos_install.sh, and a rollback needs the former one (restore-installer.sh).
if [ -e genconf/serve/dcos_install.sh ] && [ ! -e "$installer_copy" ]; then
  mkdir -p "$state_folder" &&
    cp genconf/serve/dcos_install.sh "$installer_copy.new" &&
    mv -f "$installer_copy.new" "$installer_copy"
fi

start_marker=$(mktemp) || exit 91
sha_before=$(sha256sum <genconf/config.yaml | cut -c 1-64)
call_generator "$generator" --generate-node-upgrade-script "$dcos_version"
status=$?
sha_after=$(sha256sum <genconf/config.yaml | cut -c 1-64)

installer=old
# shellcheck disable=SC3013 # dash, bash and BusyBox all have -nt.
if [ genconf/serve/dcos_install.sh -nt "$start_marker" ]; then
  installer=new
fi
rm -f "$start_marker"
if [ "$sha_before" = "$sha_after" ]; then
  printf 'generatedFrom=%s\ninstaller=%s\n' "$sha_before" "$installer"
fi
exit "$status"
