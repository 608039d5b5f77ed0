# Prints what the preflight checks on the bootstrap node. Read-only.
# preflight/read-hosts.ts explains each value.

. ../../../../servers/host/shell/output.sh
. ../lib/served-scripts.sh
: "${directory?}" # The folder of the generator.
: "${generator?}" # The file name of the generator.

cd "$directory" || exit 20
if [ -f "./$generator" ]; then say hasGenerator yes; else say hasGenerator no; fi
timeout 30 docker version >/dev/null 2>&1 </dev/null
say docker "$?"
say freeKib "$(df -Pk . | awk 'NR == 2 { print $4 }')"
say oldUpgrades "$(if cd genconf/serve 2>/dev/null; then count_earlier_scripts; else echo 0; fi)"
