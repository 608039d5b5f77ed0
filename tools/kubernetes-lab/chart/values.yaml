replicas: 3
listed: 0 # members in the server list; 0: as many as replicas
release: '' # of ZooKeeper, such as 3.8.0; release-image.sh makes its image
updateStrategy: RollingUpdate
podManagementPolicy: Parallel
publishNotReadyAddresses: true
whitelist: srvr,mntr,ruok
readiness: printf ruok | nc -w 2 127.0.0.1 2181 | grep -q imok
readinessDelay: 0 # seconds until the first probe
javaOptions: '' # -Dsun.net.inetaddr.ttl=1 shortens the cache of addresses
settings: '' # further lines of zoo.cfg
exporter: false # a first container without a shell
persistence: true # false: the data are on an emptyDir
dynamicList: false # true: the scripts of dynamic-list/ change the server list by reconfig
