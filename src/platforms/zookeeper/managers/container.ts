// Servers in containers of Docker or Podman: whether a run can change them, and by which commands.

import { formatList } from '../../../model/wording.js';
import { quote } from '../../../remote/quote.js';
import { shellFile } from '../../../remote/shell-file.js';
import { commandOf } from '../../../servers/member/discover/discovery-scripts.js';
import { settingsIn } from '../../../servers/member/zoo-cfg/properties.js';
import { readyCommand } from './commands.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';
import {
  type Container,
  type DetectedService,
  type KnownService,
  type ServiceCommands,
  type ServiceLimit,
  type ServiceManager,
  type UnknownService,
  unknownService,
} from './service-manager.js';
import { unitService } from './systemd.js';

const podmanFile = shellFile(new URL('./shell/podman.sh', import.meta.url));

/** Recognizes every server in a container, also those that a run can't change. */
export const containers: ServiceManager = {
  name: 'container',
  detect: (server) => (server.isContainer ? containerService(server) : null),
};

/** What creates or starts a container again, as `starter_of` prints it. */
interface Starter {
  /** `unit`, `compose`, `again` or `removed`. Empty: nothing but its restart policy. */
  readonly how: string;
  /** The unit, or the program. */
  readonly by: string;
}

function containerService(server: ServerProcess): DetectedService {
  const [program, name = '', restart = '', network = '', ports = '', ...mounts] = server.container.split('|');
  if (program !== 'docker' && program !== 'podman') return foreignContainer(server);
  const [, how = '', by = ''] = /^(\S+) ?(.*)$/.exec(server.containerStarter) ?? [];
  // While a container that is created at each start does not exist, nothing can tell its mounts.
  const container: Container = { program, name, restart, mounts: how === '' ? undefined : mounts };
  const refusal = starterRefusal(container, { how, by }) ?? mountRefusal(name, mounts, { how, by }, server);
  if (refusal !== null) return { ...refusal, container };
  const isMounted = pathOnHost(server.configuration, mounts, how !== '') !== null;
  const limits = [
    ...imageLimits(name, server, isMounted),
    ...networkLimits(name, network, ports),
    ...(how === 'unit' && !isMounted ? [unitLimit(name, by, server.configuration)] : []),
  ];
  const service =
    how === 'unit'
      ? unitService(by, server, () => containerCommands(container).running)
      : engineService(container);
  return {
    ...service,
    container,
    commands: (configuration) => ({
      ...service.commands(configuration),
      ...(limits.length > 0 && { limits }),
    }),
  };
}

function engineService(container: Container): KnownService {
  const { program, name } = container;
  const commands = containerCommands(container);
  const ready = readyCommand(
    `${program} inspect ${quote(name)}`,
    `container ${name}`,
    'create it as on another member, for example with docker compose create',
  );
  const description = `${program}, as the container ${name}`;
  return { kind: 'known', description, container, commands: () => ({ ...commands, ready }) };
}

/** A container that neither Docker nor Podman knows. */
function foreignContainer({ groups }: ServerProcess): UnknownService {
  if (groups.includes('kubepods')) return startedAgain('Kubernetes', 'of the server');
  const id = /[0-9a-f]{64}/.exec(groups)?.[0].slice(0, 12) ?? 'of an unknown kind';
  return unknownService(`it runs in a container (${id}), and neither docker nor podman knows it`);
}

function startedAgain(program: string, name: string): UnknownService {
  return unknownService(
    `${program} starts the container ${name} again after a stop`,
    `write the key \`commands\` into the cluster file, with commands that let ${program} stop and start it`,
  );
}

/** Refuses a container that would not stay stopped, or that is gone after a stop. */
function starterRefusal({ name, restart }: Container, { how, by }: Starter): UnknownService | null {
  if (how === 'again') return startedAgain(by, name);
  if (how === 'compose')
    return unknownService(
      `the unit ${by} starts the container ${name} again with Docker Compose`,
      `do not stop this unit, because that can stop the member: run systemctl disable ${by}, remove ExecStop and Restart from the unit, run systemctl daemon-reload, and give the container the restart policy always`,
    );
  if (how === 'removed')
    return unknownService(`the container ${name} is deleted when it stops`, 'create it without --rm');
  if (how === 'unit' && !['', 'no'].includes(restart))
    return unknownService(
      `the unit ${by} and the restart policy of the container ${name} would both start it`,
      'create the container with --restart no',
    );
  return null;
}

/** The images of Confluent and of digitalwonderland write `zoo.cfg` and `myid` from these variables at each start. */
const writtenAgain = /^(ZOOKEEPER_(?:SERVERS|SERVER_ID|SERVER_\d+|ID))=./;

/** What an image would undo at its next start. */
function imageLimits(
  name: string,
  { environment, configuration }: ServerProcess,
  isMounted: boolean,
): readonly ServiceLimit[] {
  const named = (pattern: RegExp): readonly string[] =>
    environment.flatMap((text) => pattern.exec(text)?.[1] ?? []);
  const limit = (
    variables: readonly string[],
    prevents: ServiceLimit['prevents'],
  ): readonly ServiceLimit[] => {
    const reason = `the image of the container ${name} writes its settings again at each start, from ${formatList(variables)}`;
    const remedy = `create the container without ${variables.length === 1 ? 'this variable' : 'these variables'}, with a command that starts ZooKeeper with a zoo.cfg of your own`;
    return variables.length === 0 ? [] : [{ prevents, reason, remedy }];
  };
  // A single server in Confluent's image needs no other variable.
  const ofSingle =
    !isMounted && configuration.startsWith('/etc/kafka/') ? named(/^(ZOOKEEPER_CLIENT_PORT)=./) : [];
  const ofList = named(writtenAgain);
  return [
    ...limit(ofList.length > 0 ? ofList : ofSingle, ['server-list', 'settings']),
    // Bitnami's image writes only missing files, but sets `peerType` again.
    ...limit(named(/^(ZOO_PEER_TYPE)=./), ['server-list']),
  ];
}

/** For a container whose three ports have other numbers on the host. `ports`: `2181/tcp=2181 …`. */
function networkLimits(name: string, network: string, ports: string): readonly ServiceLimit[] {
  const samePorts = ports.split(' ').filter((text) => /^(\d+)\/tcp=\1$/.test(text));
  if (network === 'host' || samePorts.length >= 3) return [];
  return [
    {
      prevents: ['own-host'],
      reason: `other hosts do not reach the container ${name} at its own ports`,
      remedy:
        'create it on a host of its own, with network_mode: host or with its client port, quorum port and election port published under the same numbers',
    },
  ];
}

function unitLimit(name: string, unit: string, configuration: string): ServiceLimit {
  return {
    prevents: ['server-list', 'settings'],
    reason: `${configuration} is only in the container ${name}, and is lost when the unit ${unit} creates it again`,
    remedy: 'mount a folder of the host there',
  };
}

/** Null: the host does not keep this path of the container. `mounts`: `IN_CONTAINER=ON_HOST` each. */
function pathOnHost(path: string, mounts: readonly string[], isCreatedAgain: boolean): string | null {
  const places = mounts.map((mount) => {
    const [inside = '', place = ''] = mount.split('=');
    return { inside, place };
  });
  // The longest mount wins, as in the container.
  places.sort((a, b) => b.inside.length - a.inside.length);
  const mount = places.find(({ inside }) => `${path}/`.startsWith(`${inside}/`));
  // A volume without a name belongs to one container: the next container gets an empty one.
  if (mount === undefined || (isCreatedAgain && /\/volumes\/[0-9a-f]{64}\//.test(mount.place))) return null;
  return mount.place + path.slice(mount.inside.length);
}

/** Refuses a container whose data or server list the scripts of a run would not find on the host. */
function mountRefusal(
  name: string,
  mounts: readonly string[],
  { how, by }: Starter,
  { data, dynamicName, text }: ServerProcess,
): UnknownService | null {
  const isCreatedAgain = how !== '';
  const onHost = (path: string): string | null => pathOnHost(path, mounts, isCreatedAgain);
  const kept = [data, settingsIn(text).get('dataLogDir') ?? data];
  const lost = kept.find((path) => onHost(path) === null);
  if (lost !== undefined)
    return unknownService(
      `${lost} is only in the container ${name}, and is lost when ${isCreatedAgain ? `the unit ${by} creates it again` : 'it is created again'}`,
      isCreatedAgain ? 'mount a folder of the host there' : 'mount a volume there',
    );
  if (dynamicName !== '' && onHost(dynamicName) !== dynamicName)
    return unknownService(
      `${dynamicName} has another path on the host than in the container ${name}`,
      'mount its folder under the same path',
    );
  return null;
}

/**
 * The service commands for a container.
 *
 * `docker inspect` fails both without the container and without the daemon, and only `docker ps` tells the
 * two apart. Each call takes tens of milliseconds, so `docker ps` runs only after such a failure.
 */
export function containerCommands({ program, name, restart }: Container): ServiceCommands {
  const container = quote(name);
  // In Podman 4.3, podman-restart.service starts only containers with the policy `always`: see shell/podman.sh.
  const usualPolicy = program === 'podman' ? 'always' : 'unless-stopped';
  const policy = quote(restart === '' || restart === 'no' ? usualPolicy : restart);
  const filter = quote(`name=^/?${name.replace(/[.+]/g, '\\$&')}$`);
  /** Sets `id`, which is empty if there is no such container. Without `--all`, it must run. */
  const findId = (options: '' | '--all'): string =>
    `id=$(${program} ps --quiet ${options} --filter ${filter}) || exit 2`;
  /** Sets `value` to a field of the container. Status 1: there is no such container. */
  const readValue = (field: string): string =>
    `value=$(${program} container inspect -f '{{${field}}}' ${container} 2>/dev/null) || {
  ${findId('--all')}
  [ -z "$id" ] && exit 1 || exit 2
}`;
  const control = {
    start: `${program} start ${container}`,
    stop: `${findId('')}\n[ -z "$id" ] || ${program} stop -t 60 ${container}`,
    running: `${readValue('.State.Pid')}\n[ "$value" -gt 0 ] 2>/dev/null || exit 1\necho "$value"`,
  };
  switch (program) {
    case 'docker':
      return {
        ...control,
        enable: `docker update --restart ${policy} ${container}`,
        disable: `${findId('--all')}\n[ -z "$id" ] || docker update --restart no ${container}`,
        enabled: `${readValue('.HostConfig.RestartPolicy.Name')}\n[ "$value" != no ]`,
      };
    case 'podman':
      return {
        ...control,
        // Before Podman 5.1, `update` has no `--restart`. Then `disable` has not changed the policy either.
        enable: `podman update --restart ${policy} ${container} >/dev/null 2>&1 || :`,
        disable: commandOf(
          findId('--all'),
          podmanFile({}),
          `[ -z "$id" ] || podman_disable "$id" ${container}`,
        ),
        enabled: commandOf(findId('--all'), podmanFile({}), '[ -n "$id" ] && podman_enabled "$id" || exit 1'),
      };
  }
}
