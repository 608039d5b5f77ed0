# Searches the folder genconf of the bootstrap node for hard-coded addresses. Changes nothing.
# Prints the keys of search-files.sh, and also:
#
#   config   the text of config.yaml, so that hits in its master_list can be ignored
#   scripts  the number of served upgrade scripts with an earlier configuration

. ./search-files.sh
. ../../../shell/lib/served-scripts.sh
: "${genconf?}" # The path of the folder.

cd "$genconf" || exit 20
search_files
say64 config <config.yaml
say scripts "$(if cd serve 2>/dev/null; then count_earlier_scripts; else echo 0; fi)"
