# What Succession is told about a ZooKeeper ensemble. Every key is explained in docs/reference/cluster-file.md.
#
#   succession status --cluster succession.yaml
#   succession plan --cluster succession.yaml --replace 10.0.0.12=10.0.0.14
#
# Here each server is an instance of one systemd template unit, `zookeeper@ADDRESS.service`, and all hosts are addresses
# of this machine: `transport: local` runs every command and edits every file right here. `transport: ssh` does so on
# each host.

schema: succession.cluster/1

# What `apply --confirm` wants typed, and what a plan is bound to. Letters, digits, dots, dashes, underscores.
name: search-zookeeper

platform: zookeeper

# `explicit`: ids are what `ensemble` says. `sorted`: the position in the sorted list of addresses, as DC/OS does it.
idPolicy: explicit

zookeeper:
  # The version that runs, in quotes. It decides who can join when, so a wrong one is refused, not corrected.
  version: '3.8.0'
  clientPort: 2181
  quorumPort: 2888
  electionPort: 3888
  # Lines for the zoo.cfg of a newcomer, written as they stand. A member that has a zoo.cfg keeps it: only its server
  # lines change. tickTime must be the real one: every limit of a gate is counted in ticks.
  settings:
    tickTime: 2000
    initLimit: 10
    syncLimit: 5
    clientPortAddress: '{address}'
    autopurge.snapRetainCount: 5
    autopurge.purgeInterval: 6
    # The gates ask these three. From 3.5.3 on a server answers only `srvr` unless more is listed.
    4lw.commands.whitelist: srvr,mntr,conf

# The members as they are now. `apply` brings this up to date when a run has finished.
ensemble:
  - id: 1
    address: 10.0.0.11
  - id: 2
    address: 10.0.0.12
  - id: 3
    address: 10.0.0.13

# Every machine that is a member, or may become one. A newcomer must be listed here before `apply`.
hosts:
  - address: 10.0.0.11
    directory: /srv/zookeeper/10.0.0.11
  - address: 10.0.0.12
    directory: /srv/zookeeper/10.0.0.12
  - address: 10.0.0.13
    directory: /srv/zookeeper/10.0.0.13
  - address: 10.0.0.14
    directory: /srv/zookeeper/10.0.0.14

transport: local

# With `transport: ssh` hosts are reached by the ssh of this machine: your ssh_config, agent, jump hosts and known_hosts
# hold, and a host whose key is not known is refused. All keys may be left out.
# ssh:
#   configFile: /home/me/.ssh/zookeeper_config
#   user: admin
#   port: 22
#   # none, passwordless (`sudo -n`), or password, which is then read from a file that is yours alone (chmod 600).
#   sudo: password
#   sudoPasswordFile: /home/me/.sudo-password

# {directory} and {address} are the host's. `myid` lies in the data directory.
paths:
  configuration: '{directory}/zoo.cfg'
  dataDirectory: '{directory}/data'
  dataLogDirectory: '{directory}/log'

# One shell command for each deed. They run as whoever runs Succession (over SSH: as whoever logs in, or as root by
# `ssh.sudo`): write `sudo -n` in front where it is needed.
commands:
  # Returns once the process runs.
  start: systemctl start zookeeper@{address}
  # Returns once the process is gone; harmless when there is none.
  stop: systemctl stop zookeeper@{address}
  # Prints the process id. Status 1 says that it does not run; any other says that this can't be told.
  running: pid=$(systemctl show --property MainPID --value zookeeper@{address}) || exit 2; test "$pid" -gt 0 && echo "$pid"
  # Whether the server comes back after a reboot: `fence` disables it, `install` and `upgrade` enable it.
  enable: systemctl enable --quiet zookeeper@{address}
  disable: systemctl disable --quiet zookeeper@{address}
  enabled: systemctl is-enabled --quiet zookeeper@{address} || exit 1
