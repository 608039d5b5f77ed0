// Servers in real containers.

import { readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { quote } from '../../../src/remote/quote.js';
import { allowDocker, allowPodman, containerNetwork, podmanPackages, writableNetwork } from './engines.js';
import { buildImage, images } from './images.js';
import {
  configurationPath,
  dataFolder,
  java,
  mainClass,
  type ServerCommand,
  type Service,
} from './service.js';

const composeFolder = '/srv/coordination';

/** The file of the how-to page. */
function composeFile(): string {
  const page = readFileSync(new URL('../../../docs/how-to/use-docker-compose.md', import.meta.url), 'utf8');
  return /```yaml\n([^]*?)```/.exec(page)?.[1] ?? '';
}

/** Writes these lines into the Compose file of a host. The new container has no volume for `/conf`, so it needs them. */
export function commitToCompose(lines: readonly string[]): string {
  const edits = lines.map((line) => `s/${line.split(':')[0]}: .*/${line}/`);
  return `cd ${composeFolder}
sed -i ${quote([...edits, '/- conf:/d'].join('\n'))} docker-compose.yml
docker compose up -d`;
}

/** What containers have of the host. */
const programs = [
  '/usr:/usr:ro',
  '/opt:/opt:ro',
  '/etc/java-17-openjdk:/etc/java-17-openjdk:ro',
  '/etc/zookeeper:/etc/zookeeper:ro',
];
const command = ({ classPath, javaOptions }: ServerCommand): readonly string[] => [
  java,
  ...javaOptions.split(' ').filter((option) => option !== ''),
  '-cp',
  `/conf:${classPath}`,
  mainClass,
  '/conf/zoo.cfg',
];

const officialImage = `${allowDocker}
${buildImage('docker', images.official, 'zookeeper:3.9')}`;

const quoted = (server: ServerCommand): string =>
  command(server)
    .map((word) => `'${word}'`)
    .join(' ');
const mounted = (volumes: readonly string[]): string =>
  volumes.map((volume) => `--volume ${volume}`).join(' ');

/** The official image with all settings in variables, as most operators run it. */
const official = (network: string, prepare = ''): Service => ({
  define: (server) => `${officialImage}
${prepare}
cat >/srv/create.sh <<'END'
docker rm --force --volumes zookeeper 2>/dev/null || true
docker volume rm --force data datalog
docker create --name zookeeper ${network} --restart unless-stopped ${mounted([...programs, 'data:/data', 'datalog:/datalog'])} \\
  --env ZOO_MY_ID="$(cat ${dataFolder}/myid)" \\
  --env ZOO_SERVERS="$(grep ^server ${configurationPath} | tr '\\n' ' ')" \\
  --env ZOO_CFG_EXTRA="$(grep -vE '^(server|dataDir|tickTime|initLimit|syncLimit)' ${configurationPath} | tr '\\n' ' ')" \\
  zookeeper:3.9 ${quoted(server)}
END
sh /srv/create.sh`,
  start: 'sh /srv/create.sh && docker start zookeeper',
  stop: 'docker stop zookeeper 2>/dev/null || true',
});

/** Three containers on one machine, in a network that only this machine reaches, as on the page of the official image. */
export const ensembleOnOneMachine = (server: ServerCommand): string => `${officialImage}
${writableNetwork}
docker network create --subnet 172.30.11.0/24 ensemble
names='--add-host zoo1:172.30.11.11 --add-host zoo2:172.30.11.12 --add-host zoo3:172.30.11.13'
for id in 1 2 3; do
  docker run --detach --name "zoo$id" --hostname "zoo$id" --restart always --network ensemble --ip "172.30.11.1$id" $names \\
    --publish "218$id:2181" ${mounted(programs)} --env "ZOO_MY_ID=$id" \\
    --env ZOO_SERVERS='server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181' \\
    zookeeper:3.9 ${quoted(server)}
done`;

/** Java and ZooKeeper are those of the host. */
export const containers = {
  docker: official('--network host'),
  'docker with published ports': official(
    '--network ensemble --publish 2181:2181 --publish 2888:2888 --publish 3888:3888',
    containerNetwork,
  ),
  // The container has another path for `zoo.cfg` than the host, and does not exist while the unit is stopped.
  'docker run in a unit': {
    define: (server) => `${officialImage}
cat >/etc/systemd/system/zookeeper.service <<'END'
[Unit]
Requires=docker.service
After=docker.service
[Service]
Restart=always
RestartSec=1s
ExecStartPre=-/usr/bin/docker rm -f zookeeper
ExecStart=/usr/bin/docker run --rm --name zookeeper --network host --user 0 --entrypoint '' ${mounted([...programs, '/etc/zookeeper/conf:/conf', `${dataFolder}:${dataFolder}`])} zookeeper:3.9 ${quoted(server)}
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload`,
    start: 'systemctl enable --quiet --now zookeeper',
    stop: 'systemctl disable --quiet --now zookeeper 2>/dev/null || true',
  },
  podman: {
    packages: podmanPackages,
    define: (server) => `${allowPodman}
podman image exists zookeeper || tar -C / -c bin lib lib64 | podman import - zookeeper
podman rm --force zookeeper 2>/dev/null || true
podman create --name zookeeper --network host --restart unless-stopped --user "$(id -u zookeeper)" \\
  ${mounted([...programs, '/etc/zookeeper/conf:/conf', `${dataFolder}:${dataFolder}`])} \\
  zookeeper ${quoted(server)}`,
    start: 'podman start zookeeper',
    stop: 'podman stop zookeeper 2>/dev/null || true',
  },
  'docker-compose': {
    define: (server) => `${officialImage}
mkdir -p ${composeFolder}
cat >${composeFolder}/docker-compose.yml <<'END'
${composeFile()}END
cat >${composeFolder}/docker-compose.override.yml <<'END'
${stringify({ services: { zookeeper: { volumes: programs, command: command(server) } } })}END
docker rm --force --volumes zookeeper 2>/dev/null || true
cd ${composeFolder} && docker compose up --no-start`,
    // The ids and addresses of this ensemble, instead of those on the page.
    start: `cd ${composeFolder}
sed -i "s/ZOO_MY_ID: .*/ZOO_MY_ID: $(cat ${dataFolder}/myid)/
$(sed -n 's/^server\\.\\([0-9]*\\)=\\([^:]*\\):.*/s=zk\\1:=\\2:=/p' ${configurationPath})" docker-compose.yml
docker compose up -d`,
    stop: `cd ${composeFolder} 2>/dev/null && docker compose stop || true`,
  },
} satisfies Readonly<Record<string, Service>>;
