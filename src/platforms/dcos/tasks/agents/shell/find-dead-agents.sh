# Runs on a master. Reads addresses of agents from the standard input, one in each line, and prints
# dead=ADDRESS for each agent whose Mesos port this master can't reach. Changes nothing.

# curl exits with 7 if the connection fails, and with 28 after its time limit.
# shellcheck disable=SC2016 # The inner shell expands $0, which xargs sets to the address.
xargs -n 1 -P 32 sh -c \
  'curl -s --noproxy "*" -m 5 -o /dev/null "http://$0:5051/health"; case $? in 7 | 28) echo "dead=$0" ;; esac'
