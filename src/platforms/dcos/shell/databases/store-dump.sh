# On the bootstrap node: writes the output of dump-iam.sh from the standard input to a file that only root can
# read. gzip fails on an incomplete dump, and the file gets its name only afterwards. Safe to repeat.

. ../../../../servers/host/shell/output.sh
: "${state_folder?}" # The folder for the state and the backups of runs.
: "${dump_file?}"    # The path of the dump, in that folder.

errors=$({ umask 077 && mkdir -p "$state_folder" && base64 -d | gzip -dc >"$dump_file.new"; } 2>&1) ||
  fail "$errors"
[ -s "$dump_file.new" ] || fail 'the dump is empty'
errors=$({ sync "$dump_file.new" && mv -f "$dump_file.new" "$dump_file"; } 2>&1) || fail "$errors"
