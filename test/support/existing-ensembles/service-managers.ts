// How operators run ZooKeeper on Debian hosts. All commands run as root on a host.

import { containers } from './containers.js';
import {
  configurationPath,
  dataFolder,
  java,
  mainClass,
  type ServerCommand,
  type Service,
} from './service.js';

/** Names of this test, not of the product. */
export const serviceManagers = ['systemd', 'zkServer.sh', 'supervisord', 'docker'] as const;
/** They need more packages or another boot. */
const rareManagers = [
  'Confluent',
  'Kafka',
  'runit',
  '/etc/init.d',
  'OpenRC',
  'OpenRC with supervise-daemon',
  'podman',
  'docker run in a unit',
  'docker-compose',
  'docker with published ports',
] as const;
export type ServiceManager = (typeof serviceManagers)[number] | (typeof rareManagers)[number];

/** It starts servers after a reboot that were started by hand before. */
export const bootUnit = 'coordination.service';

/** Not on the new host, and not on the outgoing member, where a run refuses it. */
export const startKafkaAtBoot = `echo '@reboot zookeeper cd /opt/kafka && bin/zookeeper-server-start.sh config/zookeeper.properties' \
  >/etc/cron.d/zookeeper`;

/** The command line of the server. */
function commandLine({ classPath, javaOptions }: ServerCommand, configuration = configurationPath): string {
  return `${java} ${javaOptions} -cp /etc/zookeeper/conf:${classPath} ${mainClass} ${configuration}`;
}

/** Debian's settings file, which the scripts of its packages read. */
const environment = ({ classPath, javaOptions }: ServerCommand): string =>
  `cat >/etc/zookeeper/conf/environment <<'END'
ZOOMAIN=${mainClass}
ZOOCFGDIR=/etc/zookeeper/conf
ZOOCFG=${configurationPath}
ZOO_LOG_DIR=/var/log/zookeeper
ZOO_LOG4J_PROP=INFO,CONSOLE
JMXDISABLE=true
JMXLOCALONLY=true
JAVA=${java}
CLASSPATH="/etc/zookeeper/conf:${classPath}"
SERVER_JVMFLAGS="${javaOptions}"
JAVA_OPTS="${javaOptions}"
END`;

const loginOption = /-Djava\.security\.auth\.login\.config=\S+/;

/** systemd would make a unit of a script in `/etc/init.d`. systemd-nspawn starts `/sbin/init` only if it finds no systemd. */
const replaceSystemd = `mv /usr/lib/systemd/systemd /usr/lib/systemd/systemd.unused
printf '%s\\n' id:2:initdefault: 'l2:2:wait:/etc/init.d/rc 2' >/etc/inittab
rm -f /etc/rc2.d/S*docker /etc/rc2.d/S*nginx /etc/rc2.d/S*dbus`;

/** Debian's OpenRC, below the `init` of System V. `supervision`: the lines that decide how it runs the server. */
function openrc(supervision: string): Service {
  return {
    packages: ['openrc', 'librc1', 'libeinfo1', 'sysvinit-core'],
    define: (server) => `cat >/etc/init.d/zookeeper <<'END'
#!/sbin/openrc-run
command=${java}
command_args="${commandLine(server).slice(java.length + 1)}"
command_user=zookeeper
${supervision}
END
cat >/etc/init.d/kafka <<'END'
#!/sbin/openrc-run
command=/bin/sleep
command_args=infinity
supervisor=supervise-daemon
depend() { need zookeeper; }
END
chmod +x /etc/init.d/zookeeper /etc/init.d/kafka
mkdir -p /etc/runlevels/sysinit /etc/runlevels/boot /etc/runlevels/default
mv /usr/lib/systemd/systemd /usr/lib/systemd/systemd.unused
printf '%s\\n' id:2:initdefault: si::sysinit:/etc/init.d/rcS 'l2:2:wait:/etc/init.d/rc 2' \\
  'ss:2:wait:/etc/init.d/ssh start' 'up:2:wait:/bin/touch /run/booted' >/etc/inittab`,
    needsReboot: true,
    start: `until [ -e /run/booted ]; do sleep 0.2; done
rc-update add zookeeper default
rc-service kafka start`,
    stop: 'rc-service zookeeper stop || true',
  };
}

/** The user is `zookeeper`, as in the packages of Debian and Bigtop. */
export const services: Readonly<Record<ServiceManager, Service>> = {
  ...containers,
  systemd: {
    define: (server) => `cat >/etc/systemd/system/zookeeper.service <<'END'
[Unit]
After=network.target
[Service]
User=zookeeper
ExecStart=${commandLine(server)}
SuccessExitStatus=143
Restart=on-failure
[Install]
WantedBy=multi-user.target
END
cat >/etc/systemd/system/kafka.service <<'END'
[Unit]
Requires=zookeeper.service
After=zookeeper.service
[Service]
ExecStart=/bin/sleep infinity
[Install]
WantedBy=multi-user.target
END
rm -rf /etc/systemd/system/zookeeper.service.d
systemctl daemon-reload`,
    start: 'systemctl enable --quiet --now zookeeper kafka',
    stop: 'systemctl disable --quiet --now kafka zookeeper 2>/dev/null || true',
  },
  // The names, the account and the service of the package confluent-kafka. Kafka's script ends as the Java process.
  Confluent: {
    configuration: '/etc/kafka/zookeeper.properties',
    define: (
      server,
    ) => `id cp-kafka >/dev/null 2>&1 || { groupadd --system confluent; useradd --system -g confluent cp-kafka; }
mkdir -p /etc/kafka && rm -f /etc/kafka/zookeeper.properties
chown cp-kafka:confluent ${dataFolder}
cat >/usr/bin/zookeeper-server-start <<'END'
#!/bin/bash
exec ${commandLine(server, '"$@"')}
END
chmod +x /usr/bin/zookeeper-server-start
cat >/usr/lib/systemd/system/confluent-zookeeper.service <<'END'
[Service]
User=cp-kafka
Group=confluent
ExecStart=/usr/bin/zookeeper-server-start /etc/kafka/zookeeper.properties
TimeoutStopSec=180
Restart=no
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload`,
    start: 'systemctl enable --quiet --now confluent-zookeeper',
    stop: 'systemctl disable --quiet --now confluent-zookeeper 2>/dev/null || true',
  },
  // The folders of Kafka's release. An operator starts its script there, which ends while the server runs.
  Kafka: {
    configuration: '/opt/kafka/config/zookeeper.properties',
    define: (server) => `install -d -o zookeeper /opt/kafka /opt/kafka/bin /opt/kafka/config
rm -f /opt/kafka/config/zookeeper.properties
cat >/opt/kafka/bin/zookeeper-server-start.sh <<'END'
#!/bin/bash
logs=$(dirname "$0")/../logs
mkdir -p "$logs"
nohup ${commandLine({ ...server, javaOptions: `${server.javaOptions} -Xlog:gc*:file="$logs/gc.log"` }, '"$1"')} \
  >"$logs/zookeeper.out" 2>&1 </dev/null &
END
chmod +x /opt/kafka/bin/zookeeper-server-start.sh`,
    start: `cd /opt/kafka; umask 027
runuser -u zookeeper -- bin/zookeeper-server-start.sh config/zookeeper.properties`,
    stop: `pkill -f '[Q]uorumPeerMain' || true
while pgrep -f '[Q]uorumPeerMain'; do sleep 0.1; done
rm -rf /opt/kafka /etc/cron.d/zookeeper`,
  },
  // Debian's script, which is that of the Apache releases. The package depends on a desktop Java, so it can't be installed.
  'zkServer.sh': {
    packages: ['zookeeper'],
    // The operator started the servers by hand, although a unit starts them after a reboot.
    define: (
      server,
    ) => `${environment({ ...server, javaOptions: server.javaOptions.replace(loginOption, '') })}
echo '${loginOption.exec(server.javaOptions)?.[0] ?? ''}' >/etc/zookeeper/tool-options
cat >/etc/systemd/system/${bootUnit} <<'END'
[Service]
User=zookeeper
Environment=JAVA_TOOL_OPTIONS=${loginOption.exec(server.javaOptions)?.[0].trim() ?? ''}
ExecStart=/usr/share/zookeeper/bin/zkServer.sh start-foreground
[Install]
WantedBy=multi-user.target
END
systemctl enable --quiet ${bootUnit}`,
    // A run that restarts such a server finds the file for logins only in the environment of its process.
    start: `runuser -u zookeeper -- env JAVA_TOOL_OPTIONS="$(cat /etc/zookeeper/tool-options)" \\
  /usr/share/zookeeper/bin/zkServer.sh start`,
    // A new member is started by its unit.
    stop: `systemctl stop ${bootUnit} 2>/dev/null
rm -f /etc/systemd/system/${bootUnit} /etc/systemd/system/*.wants/${bootUnit}
[ ! -e ${configurationPath} ] || runuser -u zookeeper -- /usr/share/zookeeper/bin/zkServer.sh stop
while pgrep -f '[Q]uorumPeerMain'; do sleep 0.1; done`,
  },
  supervisord: {
    packages: ['supervisor', 'python3-pkg-resources'],
    define: (server) => `cat >/etc/supervisor/conf.d/zookeeper.conf <<'END'
[program:zookeeper]
command=${commandLine(server)}
user=zookeeper
autostart=true
autorestart=unexpected
exitcodes=0,143
END
systemctl start supervisor
until [ -S /run/supervisor.sock ]; do sleep 0.1; done
printf '%s\\n' update 'stop zookeeper' | supervisorctl`,
    start: 'supervisorctl start zookeeper',
    stop: 'supervisorctl stop zookeeper 2>/dev/null || true',
  },
  runit: {
    packages: ['runit'],
    define: (server) => `[ -d /etc/service ] || rm -f /etc/service
mkdir -p /etc/sv/zookeeper /etc/service
printf '#!/bin/sh\\nexec chpst -u zookeeper %s\\n' '${commandLine(server)}' >/etc/sv/zookeeper/run
chmod +x /etc/sv/zookeeper/run
touch /etc/sv/zookeeper/down
ln -sfn /etc/sv/zookeeper /etc/service/zookeeper
systemctl is-active --quiet runsvdir || systemd-run --quiet --unit runsvdir runsvdir -P /etc/service
until [ -e /etc/sv/zookeeper/supervise/ok ]; do sleep 0.1; done`,
    start: 'rm /etc/sv/zookeeper/down; sv start zookeeper',
    stop: 'sv stop zookeeper || true',
  },
  OpenRC: openrc('command_background=yes\npidfile=/run/zookeeper.pid'),
  'OpenRC with supervise-daemon': openrc('supervisor=supervise-daemon\nrespawn_delay=600'),
  // The script of Debian's package zookeeperd.
  '/etc/init.d': {
    packages: ['zookeeper', 'zookeeperd', 'sysvinit-core', 'sysv-rc'],
    define: (server) => `${environment(server)}
update-rc.d zookeeper defaults
update-rc.d zookeeper disable
${replaceSystemd}`,
    needsReboot: true,
    start: 'update-rc.d zookeeper enable; /etc/init.d/zookeeper start',
    stop: '/etc/init.d/zookeeper stop || true',
  },
};
