// Servers in containers of Docker or Podman: whether a run can change them, and by which commands. Pure.

import { formatList } from '../../../model/wording.js';
import { quote } from '../../../remote/quote.js';
import type { Cluster } from '../cluster-file.js';
import type { ContainerName } from '../host-keys.js';
import type { ServerProcess } from './read-servers.js';

/** A container with its data in volumes. */
export interface Container extends ContainerName {
  readonly kind: 'container';
  /** Restart policy, such as `unless-stopped`. */
  readonly restart: string;
}

/** A systemd unit. `container`: the one that it creates at each start. */
export interface SystemdUnit {
  readonly kind: 'systemd';
  readonly unit: string;
  readonly container?: Container;
}

/** A server that a run can't change. `remedy`: what helps; absent: commands of the operator. */
export interface UnknownManager {
  readonly kind: 'unknown';
  readonly reason: string;
  readonly remedy?: string;
  /** Its container, if `program` knows it. */
  readonly container?: Container;
}

/**
 * Images that write `zoo.cfg` and `myid` from these variables at each start: that of Confluent, and digitalwonderland's. The official
 * image and Bitnami's write only files that are missing, but Bitnami's sets `peerType` again.
 */
const writtenAgain = /^(ZOOKEEPER_(?:SERVERS|SERVER_ID|SERVER_\d+|ID)|ZOO_PEER_TYPE)=./;

/** The container of a server, or why it can't be changed. */
export function containerOf({
  container,
  containerStarter,
  groups,
  configuration,
  data,
  dynamicName,
  environment,
  settingsLog,
}: Pick<
  ServerProcess,
  'container' | 'containerStarter' | 'groups' | 'configuration' | 'data' | 'dynamicName' | 'environment'
> & {
  readonly settingsLog: string | undefined;
}): Container | SystemdUnit | UnknownManager {
  const [program, name = '', restart = '', network, ports = '', ...mounts] = container.split('|');
  if (program !== 'docker' && program !== 'podman') {
    if (groups.includes('kubepods'))
      return { kind: 'unknown', ...startedAgain('Kubernetes', 'of the server') };
    const id = /[0-9a-f]{64}/.exec(groups)?.[0].slice(0, 12) ?? 'of an unknown kind';
    return {
      kind: 'unknown',
      reason: `it runs in a container (${id}), and neither docker nor podman knows it`,
    };
  }
  const [, how = '', by = ''] = /^(\S+) ?(.*)$/.exec(containerStarter) ?? [];
  const isCreatedAgain = how !== '';
  const known: Container = {
    kind: 'container',
    program,
    name,
    restart,
    mounts: isCreatedAgain ? mounts : undefined,
  };
  const refuse = (reason: string, remedy: string): UnknownManager => ({
    kind: 'unknown',
    container: known,
    reason,
    remedy,
  });
  if (how === 'again') return { kind: 'unknown', container: known, ...startedAgain(by, name) };
  if (how === 'compose')
    return refuse(
      `the unit ${by} starts the container ${name} again with Docker Compose`,
      `do not stop this unit, because that can stop the member: run systemctl disable ${by}, remove ExecStop and Restart from the unit, run systemctl daemon-reload, and give the container the restart policy always`,
    );
  if (how === 'removed')
    return refuse(`the container ${name} is deleted when it stops`, 'create it without --rm');
  if (how === 'unit' && !['', 'no'].includes(restart))
    return refuse(
      `the unit ${by} and the restart policy of the container ${name} would both start it`,
      'create the container with --restart no',
    );
  const variables = environment.flatMap((text) => writtenAgain.exec(text)?.[1] ?? []);
  if (variables.length > 0)
    return refuse(
      `the image of the container ${name} writes its settings again at each start, from ${formatList(variables)}`,
      `create the container without ${variables.length === 1 ? 'this variable' : 'these variables'}, with a command that starts ZooKeeper with a zoo.cfg of your own`,
    );
  const samePorts = ports.split(' ').filter((text) => /^(\d+)\/tcp=\1$/.test(text));
  if (network !== 'host' && samePorts.length < 3)
    return refuse(
      `other hosts do not reach the container ${name} at its own ports`,
      'create it on a host of its own, with network_mode: host or with its client port, quorum port and election port published under the same numbers',
    );
  const places = mounts.map((text) => {
    const [inside = '', place = ''] = text.split('=');
    return { inside, place };
  });
  // The longest mount wins, as in the container.
  places.sort((a, b) => b.inside.length - a.inside.length);
  const onHost = (path: string): string | null => {
    const mount = places.find(({ inside }) => `${path}/`.startsWith(`${inside}/`));
    // A volume without a name belongs to one container.
    if (mount === undefined || (isCreatedAgain && /\/volumes\/[0-9a-f]{64}\//.test(mount.place))) return null;
    return mount.place + path.slice(mount.inside.length);
  };
  const kept = [data, settingsLog ?? data, ...(isCreatedAgain ? [configuration] : [])];
  const lost = kept.find((path) => onHost(path) === null);
  if (lost !== undefined)
    return refuse(
      `${lost} is only in the container ${name}, and is lost when ${isCreatedAgain ? `the unit ${by} creates it again` : 'it is created again'}`,
      isCreatedAgain ? 'mount a folder of the host there' : 'mount a volume there',
    );
  if (dynamicName !== '' && onHost(dynamicName) !== dynamicName)
    return refuse(
      `${dynamicName} has another path on the host than in the container ${name}`,
      'mount its folder under the same path',
    );
  return how === 'unit' ? { kind: 'systemd', unit: by, container: known } : known;
}

function startedAgain(program: string, name: string): Pick<UnknownManager, 'reason' | 'remedy'> {
  return {
    reason: `${program} starts the container ${name} again after a stop`,
    remedy: `write the key \`commands\` into the cluster file, with commands that let ${program} stop and start it`,
  };
}

/**
 * The service commands for a container. `docker inspect` fails without a container and without the daemon; only `docker ps` tells them
 * apart. Each call takes tens of milliseconds, so a running container is asked once.
 */
export function containerCommands({ program, name, restart }: Container): Cluster['commands'] {
  const one = quote(name);
  const policy = restart === '' || restart === 'no' ? 'unless-stopped' : restart;
  const found = (further: string): string =>
    `id=$(${program} ps --quiet ${further} --filter ${quote(`name=^/?${name.replace(/[.+]/g, '\\$&')}$`)}) || exit 2`;
  const read = (value: string): string =>
    `value=$(${program} container inspect -f '{{${value}}}' ${one} 2>/dev/null) || {
  ${found('--all')}
  [ -z "$id" ] && exit 1 || exit 2
}`;
  return {
    start: `${program} start ${one}`,
    stop: `${found('')}
[ -z "$id" ] || ${program} stop -t 60 ${one}`,
    running: `${read('.State.Pid')}
[ "$value" -gt 0 ] 2>/dev/null || exit 1
echo "$value"`,
    ...(program === 'podman'
      ? podmanBoot(one, policy, found('--all'))
      : {
          enable: `docker update --restart ${quote(policy)} ${one}`,
          disable: `${found('--all')}
[ -z "$id" ] || docker update --restart no ${one}`,
          enabled: `${read('.HostConfig.RestartPolicy.Name')}
[ "$value" != no ]`,
        }),
  };
}

type BootCommands = Pick<Cluster['commands'], 'enable' | 'disable' | 'enabled'>;

/** `found` sets `id`. Podman has no daemon: a unit starts the containers after a reboot. Before 5.1, `podman update` has no `--restart`. */
function podmanBoot(name: string, policy: string, found: string): BootCommands {
  const enabled = `case $(podman inspect -f '{{.HostConfig.RestartPolicy.Name}}' "$id") in
  '' | no) false ;;
  *) systemctl is-enabled --quiet podman-restart.service 2>/dev/null ;;
esac`;
  const remedy = `create it again with --restart no, or run systemctl disable podman-restart.service`;
  return {
    enable: `podman update --restart ${quote(policy)} ${name} >/dev/null 2>&1 || :`,
    disable: `${found}
[ -n "$id" ] || exit 0
podman update --restart no ${name} >/dev/null 2>&1 && exit 0
if ${enabled}; then
  printf '%s\\n' "this podman can't change the restart policy of "${name}${quote(`: ${remedy}`)}
  exit 1
fi`,
    enabled: `${found}
[ -n "$id" ] || exit 1
${enabled} || exit 1`,
  };
}
