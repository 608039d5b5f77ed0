# Keeps all files of a stopped server's version-2 folders as the backup of this run, and its zoo.cfg beside them.

. ./claim.sh
. ../../storage/retention/shell/keep-or-delete.sh

require_claim
require_stopped
# An earlier recovery has ended in the middle of this disk. Its own backup has the files from before.
if [ -e "$replacing_file" ] || ! has_data; then
  say did 'has no data to keep'
  exit 0
fi
keep_disk "$run" link
