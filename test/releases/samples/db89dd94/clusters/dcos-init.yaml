# A DC/OS cluster for Succession. Written by `succession init` from genconf/config.yaml; yours from now on.
schema: succession.cluster/1
name: "lab"
platform: dcos

dcos:
  # As installed now, in quotes, with its patch: the key `version` of /opt/mesosphere/etc/dcos-version.json on a master.
  version: "1.13.9"
  # open or enterprise.
  variant: enterprise
  # disabled, or of the enterprise variant: permissive or strict.
  security: permissive

bootstrap:
  address: 172.31.16.198
  # The folder that holds genconf/ and the generator.
  directory: "/root/dcos"
  generator: dcos_generate_config.ee.sh

# The masters as they are now. Their ZooKeeper ids follow from sorting them as text.
masters:
  - 172.31.27.11
  - 172.31.27.13
  - 172.31.27.15

# Every agent: each is told of the new masters. config.yaml knows only those that the SSH installer was given.
agents:
  private:
    - 172.31.20.11
  public: []

# How hosts are reached: by the ssh of this machine, with its agent, known_hosts and ProxyJump.
ssh:
  configFile: /srv/sample/dcos/lab/ssh_config
  user: core
  # port: 22
  # none (the user is root), passwordless, or password: then sudoPasswordFile names a file that only you can read.
  sudo: passwordless

# Where exhibitor_admin_password is set, a file that holds it:
# exhibitor:
#   passwordFile: /root/exhibitor-password

# Under security: strict Mesos wants a token. Who gets one, and a file with the password that only you can read:
# superuser:
#   uid: "bootstrapuser"
#   passwordFile: /root/superuser-password

# Where config.yaml names a certificate authority of yours: its private key comes from a master that has it, unless you
# name a file of this machine that only you can read:
# customCaKeyFile: /root/custom_ca.key

# Names that point to the masters. The run waits at its end until they point to the new ones, and to no other; or it runs
# the hook, which finds them in SUCCESSION_DNS_NAMES, SUCCESSION_MASTERS and SUCCESSION_LEFT. A name under "names" points
# to every master, one under "partial" to some.
# dns:
#   names: [masters.example.com]
#   partial: [zookeeper.example.com]
#   server: 10.0.0.53
#   hook: ./change-dns.sh

# Agents are upgraded side by side, after one that is tried first.
# agentsRollout:
#   concurrency: 8
#   canary: 1
#   failureBudget: 0
#   taskLoss: 0.1

# A quiet time after each changed master, in ms, once all its services are up: none unless it is given. 15 minutes are
# what cautious procedures keep. "succession approve" ends one early.
# settleMs: 900000

# How long the cluster is watched at the end, in ms: an hour.
# soakMs: 3600000
