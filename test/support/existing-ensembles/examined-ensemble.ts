// Three members zk1 to zk3 and the spare host zk4, for tests of what `status` says about them. kazoo is the judge.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { MemberFinding } from '../../../src/engine/contract/member-checks.js';
import { type ClusterStatus, statusSchema } from '../../../src/output/status/status-schema.js';
import { kazoo } from '../../../tools/clients/sessions.js';
import type { CommandEnd } from '../commands/command.js';
import { bareHosts, labCommand } from '../dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble } from './ensemble.js';
import { nameHosts } from './named-hosts.js';
import type { ServiceManager } from './service-managers.js';

export const members = ['zk1', 'zk2', 'zk3'];

const logging = `install -d /etc/zookeeper/conf
printf '%s\\n' log4j.rootLogger=INFO,out log4j.appender.out=org.apache.log4j.ConsoleAppender \\
  log4j.appender.out.layout=org.apache.log4j.TTCCLayout >/etc/zookeeper/conf/log4j.properties`;

/** Ends every server, whatever has started it. */
const clear = `systemctl disable --quiet --now kafka zookeeper coordination 2>/dev/null
systemctl stop 'test-*'; systemctl reset-failed
rm -rf /etc/systemd/system/zookeeper.service* /etc/systemd/system/coordination.service /etc/zookeeper/conf/java.env
systemctl daemon-reload; nft flush ruleset
while pkill -9 -x java; do sleep 0.1; done`;

const write = `import sys
from kazoo.client import KazooClient
client = KazooClient(sys.argv[1], connection_retry=dict(max_tries=-1, max_delay=0.5))
client.start(timeout=int(sys.argv[2]))
client.retry(client.create, '/judge-', b'x' * int(sys.argv[3]), sequence=True)
client.stop()`;

/** `network`: the first three numbers of the addresses, such as `10.77.6`. */
export async function examinedEnsemble(
  network: string,
  shared: readonly { readonly here: string; readonly there: string }[] = [],
  version: '3.4.14' | '3.8' = '3.8',
) {
  const addresses = [11, 12, 13, 14].map((last) => `${network}.${last}`);
  const jars = await jarsOf(version);
  const lab = await bareHosts('examined', [`${network}.10`, ...addresses], [jars, ...shared]);
  const hosts = await nameHosts(lab, addresses);
  const file = join(hosts.home, 'succession.yaml');
  const cli = (command: string, ...args: readonly string[]): Promise<CommandEnd> =>
    hosts.cli(command, '--cluster', file, ...args);
  const status = async (...args: readonly string[]): Promise<ClusterStatus> => {
    const { out, err } = await cli('status', '-o', 'json', ...args);
    return statusSchema.parse(JSON.parse(out || expect.fail(err)));
  };
  const onEach = (names: readonly string[], command: string): Promise<readonly string[]> =>
    Promise.all(names.map((name) => hosts.on(name, command)));
  return {
    lab,
    hosts,
    addresses,
    jars,
    file,
    cli,
    status,
    onEach,
    findings: async (...args: readonly string[]): Promise<readonly MemberFinding[]> =>
      (await status(...args)).checks?.findings ?? expect.fail('the checks have not run'),
    /** Starts a new ensemble without data. */
    start: async (manager: ServiceManager = 'systemd', javaOptions = ''): Promise<void> => {
      await onEach(hosts.names, `${clear}\n${logging}`);
      const settings = ['clientPort=2181', '4lw.commands.whitelist=*', 'admin.enableServer=false'];
      const combination = { manager, version, security: 'plain' } as const;
      const secured = { settings, files: {}, javaOptions, client: null };
      await startEnsemble({ ...lab, on: hosts.on }, hosts.names, combination, jars, secured);
    },
    /** Writes a new cluster file, and forgets earlier runs. */
    init: (): Promise<CommandEnd> => {
      for (const path of [file, join(hosts.home, 'state')]) rmSync(path, { recursive: true, force: true });
      const access = ['--ssh-config', join(hosts.home, '.ssh', 'config'), '--output-file', file];
      return hosts.cli('init', 'zk1', '--name', 'test', ...access);
    },
    /** Whether kazoo creates a znode of `bytes` through any of the hosts within `seconds`. */
    canWrite: async (seconds: number, bytes = 1): Promise<boolean> => {
      const servers = addresses.map((address) => `${address}:2181`).join();
      const program = [kazoo[0], '-c', write, servers, String(seconds), String(bytes)];
      return (await labCommand(lab.home, 'run', '--', ...program)).status === 0;
    },
  };
}

export type ExaminedEnsemble = Awaited<ReturnType<typeof examinedEnsemble>>;
