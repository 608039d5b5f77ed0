# Waits until no other script of Succession changes this server, for at most 100 s.
#
# After a lost connection, an earlier script can still run on the host, and two scripts would undo each
# other's work. The lock is on the data folder, or on the nearest folder above it that exists. It must end
# with this script, so each command that can start a daemon closes the descriptor 9.

. ./host.sh

locked_folder=$data
until [ -d "$locked_folder" ]; do
  locked_folder=$(dirname "$locked_folder")
done
if command -v flock >/dev/null 2>&1 && [ -r "$locked_folder" ]; then
  exec 9<"$locked_folder"
  flock -w 100 9 || fail busy "$locked_folder"
  # The earlier script can have changed zoo.cfg in the container.
  read_copy
fi
