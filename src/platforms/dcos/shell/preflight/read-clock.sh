# Prints `now`, the time of the host in ms since 1970. It does nothing else, because half of the round trip is
# the error of the measurement.

. ../../../../servers/host/shell/output.sh

say now "$(date +%s%3N)"
