# On the bootstrap node: prints `bytes` and `sum` (SHA-256) of a stored dump, or nothing without one.
# Read-only.

. ../../../../servers/host/shell/output.sh
: "${dump_file?}" # The path of the dump.

if [ -s "$dump_file" ]; then
  say bytes "$(wc -c <"$dump_file")"
  say sum "$(sha256sum <"$dump_file" | cut -c 1-64)"
fi
