# Cluster file of a ZooKeeper ensemble with all usual keys. `succession init HOST` writes a short one: live members tell the
# rest. Every key: `succession help cluster-file`.
#
#   succession status
#   succession plan --replace 10.0.0.12=10.0.0.14
#
# This example fits one server on each host, as systemd unit `zookeeper.service`. Change what differs on your hosts.
# `status` changes nothing and shows whether the file is right.

schema: succession.cluster/1

# Name for plans and for `apply --confirm`. Letters, digits, dots, dashes, underscores.
name: search-zookeeper

platform: zookeeper

# `explicit`: ids as in `ensemble`. `sorted`: position in the sorted list of addresses, as on DC/OS.
idPolicy: explicit

zookeeper:
  # The running version, in quotes. A wrong version is refused.
  version: '3.8.0'
  clientPort: 2181
  quorumPort: 2888
  electionPort: 3888
  # The zoo.cfg of a new member is a copy of a current member's. These lines overrule it.
  settings:
    # Must be the real value, because all time limits count in ticks.
    tickTime: 2000
    # From 3.5.3, the default is `srvr` only. That is enough, but allows fewer checks.
    4lw.commands.whitelist: srvr,mntr,conf

# Current members. A finished run updates this list.
ensemble:
  - id: 1
    address: 10.0.0.11
  - id: 2
    address: 10.0.0.12
  - id: 3
    address: 10.0.0.13

# Every host that is a member or can become one.
hosts:
  - address: 10.0.0.11
    directory: /var/lib/zookeeper
  - address: 10.0.0.12
    directory: /var/lib/zookeeper
  - address: 10.0.0.13
    directory: /var/lib/zookeeper
  - address: 10.0.0.14
    directory: /var/lib/zookeeper
    # Ports of this host, if they are not those of `zookeeper`.
    # clientPort: 2182
    # quorumPort: 2889
    # electionPort: 3889
    # Further addresses for its server line, if those of the members have several.
    # otherAddresses: [10.1.0.14]

# `ssh` uses your ssh_config, agent, jump hosts and known_hosts. `local`: all servers run on this machine.
transport: ssh

# All keys are optional.
# ssh:
#   configFile: /home/me/.ssh/zookeeper_config
#   user: admin
#   port: 22
#   # none, passwordless (`sudo -n`), or password, with a file that only you can read (chmod 600).
#   sudo: password
#   sudoPasswordFile: /home/me/.sudo-password

# {directory} and {address} are replaced by those of the host. `myid` is in the data directory.
paths:
  configuration: /etc/zookeeper/conf/zoo.cfg
  dataDirectory: '{directory}'

# Shell commands. They run as the login user, or as root with `ssh.sudo`.
commands:
  # Returns when the process runs.
  start: systemctl start zookeeper
  # Returns when the process has ended. Must also succeed if no process runs.
  stop: systemctl stop zookeeper
  # Prints the process id. Status 1: not running. Any other status: unknown.
  running: pid=$(systemctl show --property MainPID --value zookeeper) || exit 2; test "$pid" -gt 0 && echo "$pid"
  # Whether the server starts after a reboot.
  enable: systemctl enable --quiet zookeeper
  disable: systemctl disable --quiet zookeeper
  enabled: systemctl is-enabled --quiet zookeeper || exit 1
