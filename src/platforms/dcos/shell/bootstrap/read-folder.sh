# For `succession init`: prints `text` of config.yaml, and the `names` of the files beside genconf/.
# Read-only.

. ../../../../servers/host/shell/output.sh
: "${directory?}" # The folder of the generator.

cd "$directory" || fail 'there is no such folder'
[ -r genconf/config.yaml ] || fail 'there is no readable genconf/config.yaml'
say64 text <genconf/config.yaml
# shellcheck disable=SC2012 # The caller ignores every name that is not that of a generator.
ls | say64 names
