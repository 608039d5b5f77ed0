# What the preflight reads on every master, agent and new master.

. ./docker.sh

# Prints:
#   root          yes or no: whether commands run as root
#   dockerFault   why `docker ps` fails, or nothing
#   synchronised  yes or no: whether the kernel considers its clock synchronised; no line without timedatectl
#   space         the free KiB and the mount point, for the file systems of /opt and /var
report_host_facts() {
  if [ "$(id -u)" -eq 0 ]; then say root yes; else say root no; fi
  report_docker
  LC_ALL=C timeout 10 timedatectl 2>/dev/null </dev/null | sed -n 's/.*synchronized: */synchronised=/p'
  df -Pk /opt /var 2>/dev/null | awk 'NR > 1 { print "space=" $4 " " $6 }' | sort -u
}
