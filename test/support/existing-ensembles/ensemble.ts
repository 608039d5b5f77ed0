// Starts an ensemble on bare hosts as an operator would, without `succession`.

import { quickJava } from '../../../src/lab/processes/quick-java.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import type { Address } from '../../../src/model/ensemble.js';
import { quote } from '../../../src/remote/quote.js';
import type { HostsLab } from '../dcos-lab/hosts-lab.js';
import { type Combination, managerOf } from './combinations.js';
import { type Secured, securityFolder } from './security.js';
import { unpack } from './debian-packages.js';
import { configurationPath, dataFolder } from './service.js';
import { type ServiceManager, services } from './service-managers.js';

/** Small servers with short ticks. */
const smallServer = ['-Xmx128m', ...quickJava].join(' ');

/** Without it, servers from 3.9 on log every detail. */
export const logging = `<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%m%n</pattern></encoder></appender>
  <root level="WARN"><appender-ref ref="CONSOLE" /></root>
</configuration>
`;

/** Jars of a version: where this machine has them, and what hosts call them. */
export interface Jars {
  readonly here: string;
  readonly there: string;
  readonly classPath: string;
}

/** Fetches the version if this machine does not have it. */
export async function jarsOf(version: string): Promise<Jars> {
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
  const { classPath, origin } = found.distribution;
  const [first = ''] = classPath.split(':');
  const here = first.slice(0, first.lastIndexOf('/'));
  // Debian's jars refer to each other by their absolute paths.
  if (origin === 'debian') return { here, there: here, classPath };
  const there = `/opt/zookeeper-${found.distribution.version}/lib`;
  return { here, there, classPath: `${there}/*` };
}

/** Defines the service on all hosts, and starts it on the first `size` ones. Resolves when they serve. */
export async function startEnsemble(
  lab: HostsLab,
  hosts: readonly Address[],
  combination: Combination,
  { classPath }: Jars,
  { settings, files, javaOptions }: Secured,
  size: number = 3,
): Promise<void> {
  const members = hosts.slice(0, size);
  const prepare = (manager: ServiceManager, index: number): string => {
    const { define, packages = [], configuration = configurationPath } = services[manager];
    const wildcard = /^docker(?!-)/.test(manager) ? index + 1 : null;
    return `set -e
rm -rf ${dataFolder} /var/log/zookeeper ${securityFolder} ${configurationPath}
id zookeeper >/dev/null 2>&1 || useradd --system --user-group --home-dir ${dataFolder} zookeeper
${unpack(packages)}
install -d -o zookeeper -g zookeeper /etc/zookeeper/conf ${securityFolder} ${dataFolder} /var/log/zookeeper
${writing(logging, '/etc/zookeeper/conf/logback.xml')}
${Object.entries(files)
  .map(([name, text]) => writing(text, `${securityFolder}/${name}`))
  .join('\n')}
${define({ classPath, javaOptions: `${smallServer} ${javaOptions}` })}
[ ${index} -lt ${members.length} ] || exit 0
${writing(`${index + 1}\n`, `${dataFolder}/myid`)}
${writing(configurationOf(members, settings, wildcard), configuration)}`;
  };
  await onEach(lab, hosts, combination, prepare);
  await Promise.all(
    hosts
      .filter((_, index) => services[managerOf(combination, index)].needsReboot === true)
      .map((host) => lab.order('reboot', host)),
  );
  await startMembers(lab, members, combination);
}

/** Resolves when the members serve. */
export async function startMembers(
  lab: HostsLab,
  members: readonly Address[],
  combination: Combination,
): Promise<void> {
  await onEach(
    lab,
    members,
    combination,
    (manager) => `${services[manager].start}\n${servingWith(combination)}`,
  );
}

export function awaitServing(
  lab: HostsLab,
  members: readonly Address[],
  combination: Combination,
): Promise<void> {
  return onEach(lab, members, combination, () => servingWith(combination));
}

function servingWith({ security }: Combination): string {
  return waitServing(security === 'client TLS' ? askSecurely : ask);
}

/** Other service managers can use the hosts then. */
export function stopEnsemble(
  lab: HostsLab,
  hosts: readonly Address[],
  combination: Combination,
): Promise<void> {
  return onEach(lab, hosts, combination, (manager) => services[manager].stop);
}

/** Runs the command for its service manager on each host. */
async function onEach(
  lab: HostsLab,
  hosts: readonly Address[],
  combination: Combination,
  commandOf: (manager: ServiceManager, index: number) => string,
): Promise<void> {
  await Promise.all(
    hosts.map((host, index) => lab.on(host, commandOf(managerOf(combination, index), index))),
  );
}

function writing(text: string, path: string): string {
  return `printf %s ${quote(text)} >${path}`;
}

/** `wildcard`: the id of the server with `0.0.0.0` on its line, as in the examples of the official image. Null: none. */
function configurationOf(
  members: readonly Address[],
  settings: readonly string[],
  wildcard: number | null,
): string {
  const servers = members.map(
    (member, index) => `server.${index + 1}=${index + 1 === wildcard ? '0.0.0.0' : member}:2888:3888`,
  );
  const limits = ['tickTime=500', 'initLimit=20', 'syncLimit=10'];
  return [...limits, `dataDir=${dataFolder}`, ...settings, ...servers, ''].join('\n');
}

/** A connection can stay open without an answer. After the limit, the question is repeated. */
const ask = `timeout 10 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; printf srvr >&3; cat <&3'`;
const askSecurely = 'printf srvr | timeout 10 openssl s_client -quiet -connect 127.0.0.1:2281';

/** A command that ends when the server on its host serves, and fails after two minutes. */
export function waitServing(question: string = ask): string {
  return `n=0
until ${question} 2>/dev/null | grep -q ^Mode; do n=$((n + 1)); [ $n -lt 300 ] || exit 1; sleep 0.4; done`;
}
