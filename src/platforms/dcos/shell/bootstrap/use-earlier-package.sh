# Makes dcos_install.sh and the new upgrade script install the earlier package, if it has the same settings as
# the one that the generator has made. Safe to repeat.
#
# Up to DC/OS 1.10, the generator gives the same settings another id at each run if config.yaml has a mapping,
# because Python 3.5 writes its keys in random order. All masters must run the same package.

. ../lib/rewrite-served.sh
: "${upgrade_script?}" # The path of the new upgrade script, relative to genconf/serve.
: "${detect_files?}"   # The scripts such as bin/detect_ip in a package, with spaces between them.

# settings_digest ID: prints a digest of the settings in a package, which does not depend on their order.
settings_digest() {
  for file in etc/user.config.yaml etc/user.config.full.yaml $detect_files; do
    tar -xJOf "packages/dcos-config/dcos-config--$1.tar.xz" --wildcards "*$file" 2>/dev/null
  done | tr -s '[:space:]{}[],:"' '\n' | sort | sha256sum
}

enter_served_folder
prepare_rewrite
[ "$(settings_digest "$made_id")" = "$(settings_digest "$wanted_id")" ] || fail 'their settings differ'
rewrite_script "$upgrade_script" "$upgrade_script"
rewrite_script dcos_install.sh dcos_install.sh
