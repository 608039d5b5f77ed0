schema: succession.cluster/1
name: lab
platform: zookeeper
idPolicy: explicit
zookeeper:
  version: 3.8.0
  clientPort: 2181
  quorumPort: 2888
  electionPort: 3888
  settings:
    tickTime: 500
    initLimit: 10
    syncLimit: 5
    maxClientCnxns: 0
    autopurge.snapRetainCount: 5
    autopurge.purgeInterval: 6
    quorumListenOnAllIPs: false
    clientPortAddress: "{address}"
    4lw.commands.whitelist: srvr,mntr,conf,stat,ruok,cons
    admin.enableServer: false
ensemble:
  - id: 1
    address: 10.0.0.1
  - id: 2
    address: 10.0.0.2
  - id: 3
    address: 10.0.0.3
hosts:
  - address: 10.0.0.1
    standIn: 127.79.0.1
    directory: /srv/sample/plain/labs/default/hosts/10.0.0.1
  - address: 10.0.0.2
    standIn: 127.79.0.2
    directory: /srv/sample/plain/labs/default/hosts/10.0.0.2
  - address: 10.0.0.3
    standIn: 127.79.0.3
    directory: /srv/sample/plain/labs/default/hosts/10.0.0.3
  - address: 10.0.0.4
    standIn: 127.79.0.4
    directory: /srv/sample/plain/labs/default/hosts/10.0.0.4
  - address: 10.0.0.5
    standIn: 127.79.0.5
    directory: /srv/sample/plain/labs/default/hosts/10.0.0.5
transport: local
paths:
  configuration: "{directory}/conf/zoo.cfg"
  dataDirectory: "{directory}/data"
commands:
  start: "{directory}/ctl start"
  stop: "{directory}/ctl stop"
  running: "{directory}/ctl running"
  enable: "{directory}/ctl enable"
  disable: "{directory}/ctl disable"
  enabled: "[ -e {directory}/enabled ]"
