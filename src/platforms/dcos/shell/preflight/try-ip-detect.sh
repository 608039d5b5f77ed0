# Runs the ip-detect from the standard input on a master or an agent, and prints its result as `detected`.
# Changes nothing, and removes its temporary file.

. ../../../../servers/host/shell/output.sh
. ../lib/ip-detect.sh

copy=$(mktemp) || fail 'mktemp failed'
cat >"$copy"
say detected "$(detect_address "$copy")"
rm -f "$copy"
