// An ensemble whose members can move. The machines are m1, m2 …, and the members zk1, zk2 … or further IP addresses.
//
// The names are in the lab's dnsmasq, for the hosts and for the operator alike. So the operator's `ssh zk2` follows a move, and then
// meets another host key.

import { equal, fail } from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quote } from '../../../src/remote/quote.js';
import { kazoo, type Sessions, startSessions } from '../../../tools/clients/sessions.js';
import { namesFile } from '../../../tools/dcos-lab/machines/first-files.js';
import {
  type beginKilled,
  type CommandEnd,
  killedCommand,
  type RunningCommand,
} from '../commands/command.js';
import { bareHosts, inLab, startLabCommand } from '../dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble, waitServing } from './ensemble.js';
import type { Secured } from './security.js';

const bin = fileURLToPath(new URL('../../../bin/succession', import.meta.url));

/** The time to live of all records. */
export const ttlSeconds = 2;

interface Start extends Partial<Pick<Secured, 'settings' | 'files' | 'javaOptions'>> {
  readonly size?: number;
  readonly by?: 'name' | 'address';
  readonly version?: '3.4.14' | '3.8';
}

/** Fails with what the command has said, without the journal that `-o json` prints. */
export function succeeded(end: CommandEnd): CommandEnd {
  const said = end.err.replaceAll(/^\{"seq"(?!.*"run-stopped").*\n/gm, '');
  equal(end.status, 0, `status ${end.status}\n${said.slice(-4000)}${end.out.slice(0, 2000)}`);
  return end;
}

/** `network`: the first three numbers of the addresses. `shared`: folders of this machine that the hosts can read. */
export async function movingEnsemble(network: string, machines: number, shared: readonly string[] = []) {
  const dns = `${network}.10`;
  const addresses = Array.from({ length: machines }, (_, index) => `${network}.${11 + index}`);
  const jars = { '3.8': await jarsOf('3.8'), '3.4.14': await jarsOf('3.4.14') };
  const lab = await bareHosts(
    'moving',
    [dns, ...addresses],
    [...Object.values(jars), ...shared.map((here) => ({ here, there: here }))],
  );
  const home = join(lab.home, 'operator');
  const [file, state, knownHosts, sshConfig, hook] = [
    'succession.yaml',
    'state',
    'known_hosts',
    'ssh_config',
    'hook',
  ].map((name) => join(home, name)) as [string, string, string, string, string];
  mkdirSync(home);
  writeFileSync(join(home, 'resolv.conf'), `nameserver ${dns}\n`);
  const usual = readFileSync(join(lab.folder, 'ssh_config'), 'utf8').replace(
    /^Host .*$/m,
    `Host zk* m* ${network}.*`,
  );
  writeFileSync(sshConfig, `User root\nUserKnownHostsFile ${knownHosts}\n${usual}`);
  await lab.on(
    dns,
    `sed -i s/--local-ttl=0/--local-ttl=${ttlSeconds}/ /etc/systemd/system/lab-dns.service; systemctl daemon-reload`,
  );
  const operator = [
    'unshare',
    '--mount',
    'sh',
    '-c',
    'mount --bind "$0" /etc/resolv.conf && exec "$@"',
    join(home, 'resolv.conf'),
  ];
  const asOperator = (...words: readonly string[]): RunningCommand =>
    startLabCommand(lab.home, 'run', '--', ...operator, 'env', `SUCCESSION_HOME=${state}`, ...words);
  const begin = (...args: readonly string[]): RunningCommand => asOperator(process.execPath, bin, ...args);
  /** The address of the machine `m<number>`. */
  const address = (number: number): string => addresses[number - 1] ?? fail(`no machine ${number}`);
  const on = (number: number, command: string): Promise<string> => lab.on(address(number), command);
  const ssh = `ssh -n -F ${sshConfig}`;
  const scripts = {
    name: `${ssh} ${dns} "sed -i 's/^.* $1\\$/$3 $1/' ${namesFile}; systemctl kill -s HUP lab-dns"`,
    // The hosts have no arping.
    address: `${ssh} $2 "ip addr del $1/24 dev eth0 2>/dev/null || :"; ${ssh} $3 "ip addr replace $1/24 dev eth0"
ip neigh flush to $1; for host in ${addresses.join(' ')}; do ${ssh} $host ip neigh flush to $1 & done; wait`,
  };
  const modeOf = async (number: number): Promise<string> => {
    const ask = `timeout 5 bash -c 'exec 3<>/dev/tcp/${address(number)}/2181; printf srvr >&3; cat <&3' 2>/dev/null || :`;
    return /^Mode: (\w+)/m.exec(await on(number, ask))?.[1] ?? 'none';
  };
  return {
    lab,
    file,
    state,
    home,
    hook,
    address,
    on,
    begin,
    /** The words before a command, so that it runs on the operator's machine. */
    asOperator: [...inLab(lab.home), ...operator] as const,
    modeOf,
    cli: (command: string, ...args: readonly string[]): Promise<CommandEnd> =>
      begin(command, ...(['plan', 'apply', 'status'].includes(command) ? ['--cluster', file] : []), ...args)
        .end,
    /** Runs a shell command on the operator's machine. */
    shell: (command: string): Promise<CommandEnd> => asOperator('sh', '-ec', command).end,
    beginKilled: ((_, point, args) =>
      asOperator(process.execPath, killedCommand, JSON.stringify(point), ...args)) as typeof beginKilled,
    /** Starts a new ensemble on the first machines, and writes its cluster file, with a `moveHook`. Returns the members. */
    start: async ({
      size = 3,
      by = 'name',
      version = '3.8',
      settings = [],
      files = {},
      javaOptions = '',
    }: Start = {}) => {
      const members = Array.from({ length: size }, (_, index) =>
        by === 'name' ? `zk${index + 1}` : `${network}.${101 + index}`,
      );
      const names = addresses.flatMap((ip, index) => [`${ip} m${index + 1}`, `${ip} zk${index + 1}`]);
      await lab.on(dns, `printf '%s\\n' ${quote(...names)} >${namesFile}; systemctl restart lab-dns`);
      const clear = `systemctl disable --quiet --now zookeeper 2>/dev/null; systemctl reset-failed; nft flush ruleset; rm -f /etc/zookeeper/conf/zoo.cfg.*
for ip in $(ip -o addr | grep -o '${network}.10[1-9]/24'); do ip addr del $ip dev eth0; done; ip neigh flush all`;
      await Promise.all(addresses.map((ip) => lab.on(ip, clear)));
      if (by === 'address')
        await Promise.all(members.map((ip, index) => on(index + 1, `ip addr add ${ip}/24 dev eth0`)));
      copyFileSync(join(lab.folder, 'known_hosts'), knownHosts);
      const namesOf = (index: number): string => [`m${index + 1}`, ...members.slice(index, index + 1)].join();
      const keys = addresses.reduce(
        (text, ip, index) => text.replace(`${ip} `, `${ip},${namesOf(index)} `),
        readFileSync(knownHosts, 'utf8'),
      );
      writeFileSync(
        knownHosts,
        keys.replace(/^(\S+) (.*)$/gm, (_, hosts: string, key: string) =>
          hosts
            .split(',')
            .map((host) => `${host} ${key}`)
            .join('\n'),
        ),
      );
      const hosts = [...members, ...addresses.slice(size)];
      const all = ['clientPort=2181', '4lw.commands.whitelist=*', 'admin.enableServer=false', ...settings];
      const byName = { ...lab, on: (host: string, command: string) => on(hosts.indexOf(host) + 1, command) };
      const combination = { manager: 'systemd', version, security: 'plain' } as const;
      await startEnsemble(
        byName,
        hosts,
        combination,
        jars[version],
        { settings: all, files, javaOptions, client: null },
        size,
      );
      for (const path of [file, state]) rmSync(path, { recursive: true, force: true });
      writeFileSync(hook, `set -e\n${scripts[by]}\n`);
      const init = await begin(
        'init',
        members[0] ?? '',
        '--name',
        'test',
        '--ssh-config',
        sshConfig,
        '--output-file',
        file,
      ).end;
      succeeded(init);
      const command = `sh ${hook} "$SUCCESSION_MOVE_MEMBER" "$SUCCESSION_MOVE_FROM" "$SUCCESSION_MOVE_TO"`;
      writeFileSync(file, `moveHook: '${command}'\n`, { flag: 'a' });
      return members;
    },
    /** One session of kazoo for each of `count`, which knows only these hosts. */
    sessions: (hosts: readonly string[], count = 1): Promise<Sessions> =>
      startSessions(
        [...inLab(lab.home), ...operator, ...kazoo],
        hosts.map((host) => `${host}:2181`).join(),
        Array.from({ length: count }, () => 10_000),
      ),
    /** The machine among these whose server leads. */
    leaderAmong: async (numbers: readonly number[]): Promise<number> => {
      const modes = await Promise.all(numbers.map(modeOf));
      return numbers[modes.indexOf('leader')] ?? fail(`no leader: ${modes.join()}`);
    },
    startServer: (number: number): Promise<string> =>
      on(number, `systemctl start zookeeper; ${waitServing()}`),
  };
}

export type MovingEnsemble = Awaited<ReturnType<typeof movingEnsemble>>;
