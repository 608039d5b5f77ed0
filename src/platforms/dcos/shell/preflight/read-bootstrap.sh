# Prints what the preflight checks on the bootstrap node. Read-only.
# preflight/read-hosts.ts explains each value.

. ../../../hosts/shell/output.sh
: "${directory?}" # The folder of the generator.
: "${generator?}" # The file name of the generator.

cd "$directory" || exit 20
if [ -f "./$generator" ]; then say hasGenerator yes; else say hasGenerator no; fi
timeout 30 docker version >/dev/null 2>&1 </dev/null
say docker "$?"
say freeKib "$(df -Pk . | awk 'NR == 2 { print $4 }')"
# shellcheck disable=SC2010 # The names are hex digits.
say oldUpgrades "$(ls genconf/serve/upgrade 2>/dev/null | grep -c .)"
