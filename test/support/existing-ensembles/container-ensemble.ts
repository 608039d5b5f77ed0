// Four hosts with a container each, whose settings are all in variables. kazoo is the judge.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { quote } from '../../../src/remote/quote.js';
import { kazoo } from '../../../tools/clients/sessions.js';
import { bareHosts, inLab } from '../dcos-lab/hosts-lab.js';
import { debianPackages, unpack } from './debian-packages.js';
import { allowDocker, allowPodman, composePlugin, containerNetwork, podmanPackages } from './engines.js';
import { jarsOf, logging, waitServing } from './ensemble.js';
import { buildImage, type Image } from './images.js';

export const hosts = ['10.77.0.11', '10.77.0.12', '10.77.0.13', '10.77.0.14'] as const;
/** The tags of the image. Containers begin with the first. */
export const versions = ['3.8.6', '3.9.3'] as const;
/** Creates the container of a host again, without a start. Its argument can be another version. */
export const recreate = 'sh /srv/zk/create';

export interface ContainerSetUp {
  readonly image: Image;
  /** `unit`: a systemd unit with `docker run --rm --env-file`. */
  readonly by: 'Compose' | 'Compose with published ports' | 'Podman' | 'unit';
  /** Further folders that the files of the image come from. */
  readonly shared?: readonly { readonly here: string; readonly there: string }[];
}

const unit = (options: string): string => `cat >/etc/systemd/system/zookeeper.service <<END
[Service]
ExecStartPre=-/usr/bin/docker rm -f zookeeper
ExecStart=/usr/bin/docker run --rm ${options}
ExecStop=/usr/bin/docker stop zookeeper
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload`;

/** The files in /srv/zk. `lines`: those of `environment` in a Compose file. */
function definition(
  { image, by }: ContainerSetUp,
  lines: readonly string[],
): Readonly<Record<string, string>> {
  const volumes = [
    '/usr:/usr:ro',
    '/etc/java-17-openjdk:/etc/java-17-openjdk:ro',
    ...versions.map((version) => `/opt/zookeeper-${version}/lib:/opt/zookeeper-${version}/lib:ro`),
    ...image.volumes.map((path, index) => `data${index}:${path}`),
  ];
  const choose = 'set -e; cd /srv/zk; [ $# = 0 ] || echo "VERSION=$1" >.env; . ./.env';
  if (by === 'Podman' || by === 'unit') {
    const options = `--name zookeeper --network host --env-file /srv/zk/variables -v ${volumes.join(' -v ')} zookeeper:$VERSION`;
    const create = by === 'unit' ? unit(options) : `podman create --replace --restart always ${options}`;
    const variables = Object.entries(parse(lines.join('\n')) as Record<string, string>);
    return { create: `${choose}\n${create}`, variables: variables.map((pair) => pair.join('=')).join('\n') };
  }
  const network =
    by === 'Compose'
      ? { network_mode: 'host' }
      : { network_mode: 'ensemble', ports: ['2181:2181', '2888:2888', '3888:3888'] };
  const zookeeper = {
    image: 'zookeeper:$VERSION',
    container_name: 'zookeeper',
    restart: 'always',
    ...network,
    volumes,
  };
  const file = stringify({ volumes: { data0: null, data1: null }, services: { zookeeper } });
  return {
    create: `${choose}\ndocker compose up --no-start --force-recreate`,
    'compose.yaml': `${file}    environment:\n${lines.map((line) => `      ${line}`).join('\n')}`,
  };
}

const compose = { up: 'cd /srv/zk; docker compose up -d', stop: 'docker stop zookeeper' };
const commandsBy = {
  Compose: { ...compose, prepare: allowDocker },
  'Compose with published ports': { ...compose, prepare: `${allowDocker}\n${containerNetwork}` },
  Podman: {
    prepare: `${unpack(podmanPackages)}\n${allowPodman}`,
    up: `${recreate} && podman start zookeeper`,
    stop: 'podman stop zookeeper',
  },
  unit: { prepare: allowDocker, up: 'systemctl enable --now zookeeper', stop: 'systemctl stop zookeeper' },
};

/** Boots the hosts. Call `start` next, and `lab.end` at last. */
export async function containerEnsemble(setUp: ContainerSetUp) {
  const { image, by, shared = [] } = setUp;
  const program = by === 'Podman' ? 'podman' : 'docker';
  const jars = await Promise.all(versions.map(jarsOf));
  const engine = await (by === 'Podman' ? debianPackages(podmanPackages) : composePlugin());
  const lab = await bareHosts('containers', hosts, [engine, ...jars, ...shared]);
  const { prepare, up, stop } = commandsBy[by];
  const file = join(lab.home, 'succession.yaml');
  const cli = (command: string, ...args: readonly string[]) => lab.cli(command, '--cluster', file, ...args);
  const onEach = (some: readonly string[], command: string) =>
    Promise.all(some.map((host) => lab.on(host, command)));
  const environments = new Map<string, readonly string[]>();

  /** Each line replaces that of its variable. */
  const define = async (host: string, lines: readonly string[]): Promise<void> => {
    const named = [...(environments.get(host) ?? []), ...lines].map(
      (line) => [line.split(':')[0], line] as const,
    );
    const all = [...new Map(named).values()];
    environments.set(host, all);
    const files = Object.entries(definition(setUp, all));
    await lab.on(
      host,
      files.map(([name, content]) => `printf '%s\\n' ${quote(content)} >/srv/zk/${name}`).join('\n'),
    );
  };
  const defineList = (host: string, members: readonly string[]): Promise<void> => {
    const own = members.map((one) => (one === host && by.endsWith('ports') ? '0.0.0.0' : one));
    const variables = Object.entries(image.variables(hosts.findIndex((one) => one === host) + 1, own));
    return define(
      host,
      variables.map(([name, value]) => `${name}: ${JSON.stringify(value)}`),
    );
  };

  return {
    lab,
    by,
    program,
    stop,
    cli,
    onEach,
    defineList,
    /** The other hosts get a container that has never run. */
    start: async (members: readonly string[]): Promise<void> => {
      const builds = jars.map(({ classPath }, index) =>
        buildImage(program, image, `zookeeper:${versions[index]}`, classPath),
      );
      const folders = `set -e; mkdir -p /srv/zk /etc/zookeeper/conf; echo ${quote(logging)} >/etc/zookeeper/conf/logback.xml`;
      await onEach(hosts, [folders, prepare, ...builds].join('\n'));
      await Promise.all(hosts.map((host) => defineList(host, members.length > 1 ? members : [])));
      await onEach(hosts, `${recreate} ${versions[0]}`);
      await onEach(members, `set -e; ${up}\n${waitServing()}`);
      const access = ['--ssh-config', join(lab.folder, 'ssh_config'), '--output-file', file];
      const { status, err } = await lab.cli('init', hosts[0], '--name', 'zk', ...access);
      expect(status, err).toBe(0);
    },
    /** Commits the values in the output of a run as they are printed, one host at a time. */
    commit: async (output: string, members: readonly string[]): Promise<void> => {
      for (const host of members) {
        const lines = output
          .split('\n')
          .flatMap((line) => line.split(`Docker Compose on ${host}: `).slice(1));
        expect(lines, output).toHaveLength(2);
        await define(host, lines);
        await lab.on(host, up);
        await onEach(members, waitServing());
      }
    },
    status: async () => {
      const { out, err } = await cli('status', '-o', 'json');
      return statusSchema.parse(JSON.parse(out || expect.fail(err)));
    },
    /** kazoo writes during the work. Afterwards `members` must have all writes since the start. Returns what kazoo has seen. */
    judged: async (members: readonly string[], work: () => Promise<unknown>): Promise<string> => {
      const [command, ...args] = inLab(lab.home);
      const script = [join(import.meta.dirname, 'kazoo_judge.py'), hosts.join(), join(lab.home, 'written')];
      const judge = spawn(command, [...args, kazoo[0], ...script]);
      const output = Promise.all([text(judge.stdout), text(judge.stderr)]);
      await work().finally(() => judge.stdin.end(`${members.join(' ')}\n`));
      const [seen, errors] = await output;
      expect(JSON.parse(seen || expect.fail(errors.slice(-2000)))).toMatchObject({
        writable: true,
        missing: 0,
      });
      return seen.trim();
    },
  };
}

export type ContainerEnsemble = Awaited<ReturnType<typeof containerEnsemble>>;
