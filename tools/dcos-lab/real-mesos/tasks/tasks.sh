#!/bin/bash
# shellcheck shell=bash
# Controls the frameworks of a lab with real Mesos. Runs as root on a host of the lab.
set -eu
framework=$(dirname "$(realpath "$0")")/framework.py

usage() {
  cat >&2 <<'END'
On the bootstrap node:
  tasks.sh start NAME [--count N | --on-each-offer] [--command TEXT] [--no-checkpoint] [--partition-aware]
  tasks.sh stop NAME    remove the framework and its tasks
  tasks.sh log NAME     print what Mesos has told the framework
On an agent:
  tasks.sh pids NAME    print the task and the id of each process
END
  exit 2
}

[[ ${2-} =~ ^[a-z][a-z0-9-]*$ && -e /etc/succession-lab/host.json ]] || usage
[[ $1 = pids || -e /etc/succession-lab/mesos-masters ]] || usage
verb=$1 name=$2
shift
case $verb in
  start)
    "$framework" --check "$@"
    # systemd would expand the variables in the command of a task.
    /usr/bin/systemd-run --quiet --collect --unit "framework-$name" "$framework" "${@//\$/\$\$}"
    ;;
  stop) /usr/bin/systemctl stop "framework-$name" ;;
  log) /usr/bin/journalctl --quiet --all --output cat "_SYSTEMD_UNIT=framework-$name.service" ;;
  pids)
    /usr/bin/grep -zHs "^LAB_TASK=$name\." /proc/[0-9]*/environ | tr '\0' '\n' |
      /usr/bin/sed -E 's|^/proc/([0-9]+)/environ:LAB_TASK=(.*)|\2 \1|' | sort
    ;;
  *) usage ;;
esac
