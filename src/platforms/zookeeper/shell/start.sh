# The action `start`: enables and starts the server with the files that it has.

. ./service.sh
. ../../../servers/actions/reboot/shell/disk-marks.sh

if has_marks && ! alive; then require_marked_disks; fi
enable_server
alive || start_server
