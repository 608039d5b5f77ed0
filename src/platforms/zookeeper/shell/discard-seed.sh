# The action `discard-seed`: empties the disk of a seed, and fences the host.

. ./service.sh
. ./data.sh

stop_server >/dev/null

# The stamp is deleted after the data. If the script is killed in between, the stamp still tells the run that
# the remaining data are only a copy.
wipe_disk "$freed"
text=$(rm -f "$stamp_file" "$data/myid" 2>&1) || fail write "$text"
say did "emptied $data"

# Without the seed's zoo.cfg, the next seed on this host starts with a fresh copy of a member's.
if [ -n "$copy" ]; then
  # No command deletes a file in a stopped container, so the file becomes empty.
  write_file "$configuration" ''
elif [ -e "$configuration" ]; then
  text=$(mv -f "$configuration" "$configuration.removed" 2>&1) || fail write "$text"
  say did "renamed $configuration to $configuration.removed"
fi

fence_server
