# Serves an upgrade script for the package that the masters run, and prints its `path`. The operator has
# edited config.yaml, so the generator can't make this script: it is an edited copy of the new one. Safe to
# repeat.

. ../lib/rewrite-served.sh
: "${upgrade_script?}"  # The path of the new upgrade script, relative to genconf/serve.
: "${rollback_folder?}" # The folder for the copy, relative to genconf/serve.

enter_served_folder
prepare_rewrite
errors=$({
  mkdir -p "$rollback_folder" && chmod --reference="${upgrade_script%/*}" "$rollback_folder"
} 2>&1) || fail "$errors"
rewrite_script "$upgrade_script" "$rollback_folder/dcos_node_upgrade.sh"
say path "$rollback_folder/dcos_node_upgrade.sh"
