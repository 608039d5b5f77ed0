// Hosts with the names and the service of the cluster files in `test/fixtures/failed-inputs`. All names start with `zk`.

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import type { Address } from '../../../src/model/ensemble.js';
import {
  type Cluster,
  parseClusterFile,
} from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { quote } from '../../../src/remote/quote.js';
import type { CommandEnd, RunningCommand } from '../commands/command.js';
import { type HostsLab, startLabCommand } from '../dcos-lab/hosts-lab.js';
import { inputFiles, inputPath } from '../failed-inputs.js';
import type { Jars } from './ensemble.js';
import { services } from './service-managers.js';

/** Hosts `zk1`, `zk2` … of one ensemble. */
export interface NamedHosts {
  /** Files of the operator. It is `/home/me` in the cluster files. */
  readonly home: string;
  readonly names: readonly string[];
  /** Lets a name lead to another host for the operator. `on` still reaches the first one by that name. */
  readonly leadTo: (name: string, address: Address) => void;
  /** Starts `succession` where the names resolve. */
  readonly begin: (...args: readonly string[]) => RunningCommand;
  /** Runs it to its end. */
  readonly cli: (...args: readonly string[]) => Promise<CommandEnd>;
  /** Runs a command as root on a host and returns its standard output. Throws when it fails. */
  readonly on: (name: string, command: string) => Promise<string>;
}

const bin = fileURLToPath(new URL('../../../bin/succession', import.meta.url));
const smallServer = ['-Xmx128m', ...quickJava].join(' ');

/** The service commands of the cluster files. */
const control = `#!/bin/sh
case $1 in
  status) pid=$(systemctl show --property MainPID --value zookeeper); [ "$pid" != 0 ] && echo "$pid" || exit 1 ;;
  enabled) systemctl is-enabled --quiet zookeeper || exit 1 ;;
  *) systemctl "$1" --quiet zookeeper ;;
esac
`;

/** Gives `addresses` their names, on the hosts and for the operator. */
export async function nameHosts(lab: HostsLab, addresses: readonly Address[]): Promise<NamedHosts> {
  const home = join(lab.home, `operator-of-${addresses[0]}`);
  mkdirSync(join(home, '.ssh'), { recursive: true });
  const names = addresses.map((_, index) => `zk${index + 1}`);
  const places = new Map(names.map((name, index) => [name, addresses[index]]));
  const lines = (): string => [...places].map(([name, address]) => `${address} ${name}\n`).join('');
  const known = readFileSync(join(lab.folder, 'ssh_config'), 'utf8').replace(/^Host .*$/m, 'Host zk*');
  const writeNames = (): void => {
    writeFileSync(join(home, 'hosts'), `127.0.0.1 localhost\n${lines()}`);
    const ssh = [...places].map(([name, address]) => `Host ${name}\n  HostName ${address}\n  User root\n`);
    writeFileSync(join(home, '.ssh', 'config'), `${ssh.join('')}${known}`, { mode: 0o600 });
  };
  writeNames();
  const leadTo: NamedHosts['leadTo'] = (name, address) => {
    places.set(name, address);
    writeNames();
  };
  const on: NamedHosts['on'] = (name, command) => lab.on(addresses[names.indexOf(name)] ?? '', command);
  const prepare = `printf %s ${quote(lines())} >>/etc/hosts
id zookeeper >/dev/null 2>&1 || useradd --system --user-group --home-dir /var/lib/zookeeper zookeeper`;
  await Promise.all(names.map((name) => on(name, prepare)));
  const state = `SUCCESSION_HOME=${join(home, 'state')}`;
  // Only this command sees the names.
  const script = 'mount --bind "$0" /etc/hosts && exec "$@"';
  const named = ['unshare', '--mount', 'sh', '-c', script, join(home, 'hosts'), 'env', state];
  const begin: NamedHosts['begin'] = (...args) =>
    startLabCommand(lab.home, 'run', '--', ...named, process.execPath, bin, ...args);
  return { home, names, on, leadTo, begin, cli: (...args) => begin(...args).end };
}

/** What differs from the files of the input. */
export interface InputServers extends Pick<Jars, 'classPath'> {
  readonly javaOptions?: string;
  /** Shell commands for each host, before its server starts. */
  readonly prepare?: string;
  readonly observers?: readonly { readonly id: number; readonly address: Address }[];
}

/** Starts the ensemble of an input with its files. Returns the path of its cluster file when all servers serve. */
export async function startInput(
  hosts: NamedHosts,
  input: string,
  { classPath, javaOptions = '', prepare = '', observers = [] }: InputServers,
): Promise<{ readonly file: string; readonly cluster: Cluster }> {
  const text = readFileSync(inputPath(input, 'succession.yaml'), 'utf8').replaceAll('/home/me', hosts.home);
  const file = join(hosts.home, `${input}.yaml`);
  writeFileSync(file, text);
  const parsed = parseClusterFile(text, file);
  if (!parsed.ok) throw new Error(parsed.faults.map((fault) => fault.message).join('\n'));
  const cluster = parsed.value;
  const service = { classPath, javaOptions: `${smallServer} ${javaOptions}` };
  const clean = `set -e
${services.systemd.stop}
nft flush ruleset
rm -rf /etc/zookeeper /var/lib/zookeeper /var/log/zookeeper
install -d /etc/zookeeper/conf
install -d -o zookeeper -g zookeeper /var/lib/zookeeper /var/log/zookeeper
${services.systemd.define(service)}
printf %s ${quote(control)} >/etc/zookeeper/service
chmod +x /etc/zookeeper/service
${prepare}`;
  await Promise.all(hosts.names.map((name) => hosts.on(name, clean)));
  const servers = [...cluster.ensemble, ...observers];
  await Promise.all(
    servers.map(({ id, address }) => {
      const { zooCfg, dynamic } = inputFiles(input, address);
      const folder = /^dataDir=(.*)$/m.exec(zooCfg)?.[1] ?? '';
      const role = observers.some((one) => one.address === address) ? 'peerType=observer\n' : '';
      return hosts.on(
        address,
        `set -e
printf %s ${quote(zooCfg + role)} >/etc/zookeeper/conf/zoo.cfg
${dynamic === null ? '' : `printf %s ${quote(dynamic)} >/etc/zookeeper/conf/zoo.cfg.dynamic`}
install -d -o zookeeper -g zookeeper ${folder}
echo ${id} >${folder}/myid
/etc/zookeeper/service enable
/etc/zookeeper/service start`,
      );
    }),
  );
  return { file, cluster };
}

/** Stops all servers, so that they take no processor time from other tests. */
export async function stopServers({ names, on }: NamedHosts): Promise<void> {
  await Promise.all(names.map((name) => on(name, services.systemd.stop)));
}

/** Adds lines to a cluster file. */
export function addLines(file: string, ...lines: readonly string[]): void {
  appendFileSync(file, `${lines.join('\n')}\n`);
}
