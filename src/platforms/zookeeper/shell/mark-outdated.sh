# Records the running server as outdated, before `serverListCommand` changes its files.
#
# The process keeps the server list that it read at its start. Without this record, a run that is interrupted
# before the restart would take the new file for the list of the process.

. ../../../servers/member/shell/host.sh

if alive; then
  process_name "$pid" >"$outdated_file" || fail write "$data"
fi
