schema: succession.cluster/1
name: sample
platform: dcos
dcos:
  version: 1.13.9
  variant: enterprise
  security: permissive
bootstrap:
  address: 172.31.16.198
  directory: /root/dcos
  generator: dcos_generate_config.ee.sh
masters:
  - 172.31.27.11
  - 172.31.27.13
  - 172.31.27.15
agents:
  private:
    - 172.31.20.11
  public: []
ssh:
  configFile: /srv/sample/dcos/lab/ssh_config
  user: core
  sudo: passwordless
dns:
  server: 172.31.16.198
  names:
    - masters.sample.example
  hook: /srv/sample/dcos/lab/point-names
settleMs: 3000
soakMs: 2000
