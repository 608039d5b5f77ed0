# Prints the file system that holds a folder, or will hold it once Mesos has created it. Read-only.
#   freeKib   its free space
#   mount     its mount point

. ../../../../servers/host/shell/output.sh
: "${work_dir?}" # An absolute path.

folder=$work_dir
until [ -d "$folder/" ]; do
  if [ -e "$folder" ] || [ -L "$folder" ]; then
    fail "$folder is no folder"
  fi
  folder=${folder%/*}
done
df -Pk "$folder/" | awk 'NR == 2 { print "freeKib=" $4; sub(/^[^%]*% */, ""); print "mount=" $0 }'
