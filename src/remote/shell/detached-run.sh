# The program of a detached action's systemd unit: runs the action's script once, and keeps its outputs and
# its exit status. detached-unit.sh describes the files.

: "${folder?}" # The folder of the action.

cd "$folder" || exit 1
# Only one mkdir can succeed, so a second start of the unit runs nothing.
mkdir begun || exit 0
# As below a transport, the script finds `succession_login`, and the programs that it starts do not.
(umask 022; cd / && exec /bin/sh -c 'succession_login=$(cat "$0/login"); . "$0/script"' "$folder") <input >stdout 2>stderr
echo $? >status.new
rm -f input login
sync
# Last, and by a rename: a reader that finds `status` also finds complete outputs, even after a power loss.
mv -f status.new status
