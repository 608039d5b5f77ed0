# shellcheck shell=sh
# demo.sh NODE FOLDER stand-in|real: runs demo.ts in the empty FOLDER, and then deletes its lab and that folder.
node=${1:?} home=${2:?} mesos=${3:?}
dist=$(dirname "$0")/dist

# When the demo ends, the kernel ends each process in its namespace: hosts, SSH connections, or a build of the image.
# The inner shell stays process 1, because Node does not reap orphans.
SUCCESSION_HOME=$home TMPDIR=$home unshare --pid --fork --mount-proc -- \
  sh -c '"$@"; exit $?' sh "$node" "$dist/demo.mjs" "$home/lab" "$mesos"
status=$?

"$node" "$dist/dcos-lab.mjs" --lab "$home/lab" down && rm -rf "$home" || exit
printf '\nThe hosts of the demo and their files are deleted.\n' >&2
exit $status
