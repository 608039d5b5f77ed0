# The action `write-list`: writes a server list with other observers, and does not restart the server.
# Standard input: see `read_new_files`.

. ../../../servers/actions/shell/files.sh

read_new_files

# The run suspects a process that is older than the file with its server list. Here the voters stay the same,
# so the file keeps its time, and the process is not recorded as outdated.
keep_time=yes
alive
write_new_files
