# Searches the folder genconf of the bootstrap node for hard-coded addresses. Changes nothing.
# Prints the keys of search-files.sh, and also:
#
#   config   the text of config.yaml, so that hits in its master_list can be ignored
#   scripts  the number of upgrade scripts that the bootstrap node serves

. ./search-files.sh
: "${genconf?}" # The path of the folder.

cd "$genconf" || exit 20
search_files
say64 config <config.yaml
# shellcheck disable=SC2012 # The generator names these folders with hex digits, so each is one line.
say scripts "$(ls -d serve/upgrade/*/ 2>/dev/null | wc -l)"
