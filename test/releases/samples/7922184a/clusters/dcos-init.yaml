# A DC/OS cluster for Succession. `succession init` wrote this file from genconf/config.yaml. Edit it as you need.
schema: succession.cluster/1
name: "lab"
platform: dcos

dcos:
  # Installed version with its patch number, in quotes: the key `version` of /opt/mesosphere/etc/dcos-version.json.
  version: "1.13.9"
  # open or enterprise
  variant: enterprise
  # disabled; with the enterprise variant also permissive or strict
  security: permissive

bootstrap:
  address: 172.31.16.198
  # The folder with genconf/ and the generator.
  directory: "/root/dcos"
  generator: dcos_generate_config.ee.sh

# The present masters.
masters:
  - 172.31.27.11
  - 172.31.27.13
  - 172.31.27.15

# Each agent that Mesos knows gets the new list of masters. Mesos forgets agents that are down: list those here.
agents:
  private:
    - 172.31.20.11
  public: []

# The ssh program of this machine connects to the hosts, with its agent, known_hosts and ProxyJump.
ssh:
  configFile: /srv/sample/dcos/lab/ssh_config
  user: core
  # port: 22
  # none (the user is root), passwordless, or password (add sudoPasswordFile: a file that only you can read)
  sudo: passwordless

# A file with the exhibitor_admin_password of config.yaml, if there is one. Only you can read it.
# exhibitor:
#   passwordFile: /root/exhibitor-password

# Strict security requires a user with access to Mesos, and a file with its password. Only you can read the file.
# superuser:
#   uid: "bootstrapuser"
#   passwordFile: /root/superuser-password

# The private key of your certificate authority, if config.yaml names one. By default the run copies it from a master.
# customCaKeyFile: /root/custom_ca.key

# Names of the masters in DC/OS' or your own DNS. At its end the run waits until they resolve to the new masters. A name
# under "names" must resolve to all masters, a name under "partial" to some of them. The hook can change the names. It gets
# SUCCESSION_DNS_NAMES, SUCCESSION_MASTERS and SUCCESSION_LEFT.
# dns:
#   names: [masters.example.com]
#   partial: [zookeeper.example.com]
#   server: 10.0.0.53
#   hook: ./change-dns.sh

# Agents are updated at the same time, after a first one alone.
# agentsRollout:
#   concurrency: 64
#   canary: 1
#   failureBudget: 1%
#   perZone: { attribute: rack, concurrency: 25% }
#   taskLoss: 0.1

# Wait after each changed master, in ms. The default is none; 15 minutes are cautious. "succession approve" ends a wait.
# settleMs: 900000

# How long the run watches the cluster at its end, in ms.
# soakMs: 3600000
