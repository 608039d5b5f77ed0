// Our images in the three common styles. Their containers get Java and the jars of ZooKeeper from the host.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import { quote } from '../../../src/remote/quote.js';
import { java, mainClass } from './service.js';

export interface Image {
  readonly configuration: string;
  /** The folders that need a volume. */
  readonly volumes: readonly string[];
  /** The variables of the server `id`. `hosts` is empty for a single server. */
  readonly variables: (id: number, hosts: readonly string[]) => Readonly<Record<string, string>>;
  /** Commands that fill the present folder with the files of the image. */
  readonly files: (classPath: string) => string;
  /** Lines of a Dockerfile. */
  readonly instructions: readonly string[];
}

/** The heap of each server, in MiB. In Bitnami's style, only `java.env` has it. */
export const heapMiB = 96;

export const imageJavaOptions = [
  ...quickJava,
  '-Dzookeeper.preAllocSize=1024',
  '-Dzookeeper.admin.enableServer=false',
].join(' ');

function filesOf(
  style: string,
  configuration: string,
  heap: string,
  owners: string,
): Pick<Image, 'configuration' | 'files'> {
  const entryPoint = readFileSync(new URL(`../../fixtures/images/${style}.sh`, import.meta.url), 'utf8');
  const folder = dirname(configuration);
  const files = (classPath: string): string => `printf %s ${quote(entryPoint)} >docker-entrypoint.sh
cat >run.sh <<'END'
#!/bin/sh
${heap}
exec ${java} -Xmx\${heap:-200}m ${imageJavaOptions} -cp '${folder}:${classPath}' ${mainClass} ${configuration}
END
chmod +x *.sh
mkdir -p .${folder}
cp /etc/zookeeper/conf/logback.xml .${folder}
${owners}`;
  return { configuration, files };
}

const start = ['ENTRYPOINT ["/docker-entrypoint.sh"]', 'CMD ["/run.sh"]', 'ENV PATH=/usr/sbin:/usr/bin'];
const entries = (hosts: readonly string[]): readonly string[] => hosts.map((host) => `${host}:2888:3888`);
const bitnamiFolder = '/opt/bitnami/zookeeper/conf';

export const images = {
  official: {
    ...filesOf(
      'official',
      '/conf/zoo.cfg',
      `heap=${heapMiB}`,
      'mkdir data datalog; chown -R 1000 conf data datalog',
    ),
    volumes: ['/data', '/datalog'],
    variables: (id, hosts) => ({
      ZOO_MY_ID: `${id}`,
      ZOO_SERVERS: entries(hosts)
        .map((entry, index) => `server.${index + 1}=${entry};2181`)
        .join(' '),
    }),
    instructions: [...start, 'VOLUME ["/data", "/datalog"]'],
  },
  bitnami: {
    ...filesOf(
      'bitnami',
      `${bitnamiFolder}/zoo.cfg`,
      `[ ! -e ${bitnamiFolder}/java.env ] || . ${bitnamiFolder}/java.env`,
      `mkdir -p bitnami/zookeeper/data; chmod -R g+w bitnami/zookeeper/data opt/bitnami
install -D docker-entrypoint.sh opt/bitnami/scripts/zookeeper/entrypoint.sh`,
    ),
    volumes: ['/bitnami'],
    variables: (id, hosts) => ({
      ZOO_SERVER_ID: `${id}`,
      ZOO_SERVERS: entries(hosts).join(),
      ZOO_HEAP_SIZE: `${heapMiB}`,
    }),
    // Neither the image nor the host has a name for this user.
    instructions: [...start, 'USER 1234'],
  },
  confluent: {
    ...filesOf(
      'confluent',
      '/etc/kafka/zookeeper.properties',
      `heap=${heapMiB}`,
      `echo appuser:x:1000:1000::/:/bin/sh >>etc/passwd
mkdir -p var/lib/zookeeper/data var/lib/zookeeper/log; chown -R 1000:1000 var/lib/zookeeper etc/kafka`,
    ),
    volumes: ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log'],
    variables: (id, hosts) => ({ ZOOKEEPER_SERVER_ID: `${id}`, ZOOKEEPER_SERVERS: entries(hosts).join(';') }),
    instructions: [...start, 'USER appuser'],
  },
} satisfies Readonly<Record<string, Image>>;

/** A command that builds the image on a host, unless the host has it. */
export function buildImage(
  program: string,
  { files, instructions }: Image,
  tag: string,
  classPath = '',
): string {
  const changes = instructions.flatMap((line) => ['--change', line]);
  return `${program} image inspect ${tag} >/dev/null 2>&1 || (
set -e; cd "$(mktemp -d)"; chmod 755 .
mkdir -p etc/alternatives; mkdir -m 1777 tmp
cp -P /bin /lib /lib64 .; cp -P /etc/alternatives/awk /etc/alternatives/java etc/alternatives
echo root:x:0:0::/:/bin/sh >etc/passwd
${files(classPath)}
tar -c --numeric-owner . | ${program} import ${quote(...changes)} - ${tag}
)`;
}
