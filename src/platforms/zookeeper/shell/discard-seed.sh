# The action `discard-seed`: stops a seed, deletes the data that it copied, and fences the host.

. ./service.sh
. ./data.sh

: "${first_seed_id?}" # No seed has a lower id.

stop_server

# The files of any other server than a seed are kept, whatever the run believes about this host.
read_id
if [ -e "$stamp_file" ] && [ "${id%"$mark"}" -ge "$first_seed_id" ] 2>/dev/null; then freed=$(disk_name); fi

# The stamp is deleted after the data. If the script is killed in between, the stamp still tells the run that
# the remaining data are only a copy.
wipe_disk "$freed"
text=$(rm -f "$stamp_file" "$data/myid" 2>&1) || fail write "$text"
say did "removed the copied data in $data"

# Without the seed's zoo.cfg, the next seed on this host starts with a fresh copy of a member's.
if [ -n "$copy" ]; then
  # No command deletes a file in a stopped container, so the file becomes empty.
  write_file "$configuration" ''
elif [ -e "$configuration" ]; then
  text=$(mv -f "$configuration" "$configuration.removed" 2>&1) || fail write "$text"
  say did "renamed $configuration to $configuration.removed"
fi

fence_server
