// The name that the container of a new member has on its host, such as `zk4` where the old member has `zk2`.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { printed, readHost } from '../../../servers/host/run-script.js';
import type { ContainerName } from '../../../servers/host/cluster-spec.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { mapCommands } from '../managers/service-manager.js';

/** `NAME IMAGE` of each container, also of those that never ran. */
const schema = z.object({ container: printed.texts });

/**
 * The cluster with the real names of the containers on the hosts `added`. A host keeps the expected name
 * unless it has exactly one other container that has an image of ZooKeeper, or the same name but for its
 * number.
 */
export async function withContainerNames(hosts: ClusterHosts, added: readonly Address[]): Promise<Cluster> {
  const { cluster } = hosts;
  const named = cluster.hosts.map(async (host) => {
    const { paths = cluster.paths, commands = cluster.commands } = host;
    const { container } = paths;
    // A unit gives the container its name.
    if (container === undefined || container.mounts !== undefined || !added.includes(host.address))
      return host;
    const name = await nameOn(hosts, host.address, container);
    if (name === container.name) return host;
    return {
      ...host,
      paths: { ...paths, container: { ...container, name } },
      commands: mapCommands(commands, (command) => renamed(command, container.name, name)),
    };
  });
  return { ...cluster, hosts: await Promise.all(named) };
}

async function nameOn(
  hosts: ClusterHosts,
  address: Address,
  { program, name }: ContainerName,
): Promise<string> {
  const script = `${program} ps --all --format 'container={{.Names}} {{.Image}}'`;
  const answer = await readHost(hosts, address, script, schema, { timeoutMs: 10_000 });
  if (answer.kind === 'unknown') return name;
  const found = answer.container.map((line) => line.split(' '));
  if (found.some(([other]) => other === name)) return name;
  const [only, ...others] = found.flatMap(([other = '', image = '']) =>
    /zookeeper/i.test(image) || withoutNumber(other) === withoutNumber(name) ? [other] : [],
  );
  return only === undefined || others.length > 0 ? name : only;
}

function withoutNumber(name: string): string {
  return name.replace(/(?<!\d)\d+$/, '');
}

/** Filters of `docker ps` have a backslash before each dot of a name. */
function renamed(command: string, from: string, to: string): string {
  const whole = new RegExp(`(?<![\\w.-])${from.replaceAll('.', '\\\\?\\.')}(?![\\w.-])`, 'g');
  return command.replace(whole, (name) => (name.includes('\\') ? to.replaceAll('.', '\\.') : to));
}
