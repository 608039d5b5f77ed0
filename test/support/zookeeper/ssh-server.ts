// A real sshd on loopback addresses, with its own keys, settings and known_hosts. It is removed at the end of the test.

import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';

/** A running sshd, and the `ssh_config` of a user who can log in. */
export interface TestSshd {
  readonly folder: string;
  readonly port: number;
  readonly configFile: string;
  readonly knownHosts: string;
  /** The public host key, in the format of `known_hosts`. */
  readonly hostKey: string;
  /** Number of logins. */
  readonly logins: () => number;
  /** Number of commands that it has started. */
  readonly commands: () => number;
  /** Cuts all connections without a message, as a firewall would. Commands on the host continue. */
  readonly cut: () => void;
  readonly end: () => Promise<void>;
}

const program = '/usr/sbin/sshd';

/** Why sshd cannot run on this machine, or null. */
export const sshdMissing: string | null = existsSync(program)
  ? null
  : 'no sshd on this machine: apt-get install openssh-server';

/** Starts sshd. Its commands find programs of the test in `bin` of the folder first. `settings`: further lines of `sshd_config`. */
export async function testSshd(
  addresses: readonly string[] = ['127.0.0.1'],
  settings: readonly string[] = [],
): Promise<TestSshd> {
  const folder = mkdtempSync(join(tmpdir(), 'succession-sshd-'));
  const file = (name: string): string => join(folder, name);
  mkdirSync(file('bin'));
  // Without systemd this folder does not exist, and sshd refuses to start as root.
  if (userInfo().uid === 0 && !existsSync('/run/sshd')) mkdirSync('/run/sshd', { mode: 0o755 });
  for (const key of ['host_key', 'key'])
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'test', '-f', file(key)]);
  writeFileSync(file('authorized_keys'), readFileSync(file('key.pub')));
  const hostKey = readFileSync(file('host_key.pub'), 'utf8').split(' ').slice(0, 2).join(' ');
  const port = await freePort(addresses[0] ?? '127.0.0.1');
  writeFileSync(file('known_hosts'), addresses.map((one) => `[${one}]:${port} ${hostKey}\n`).join(''));
  writeFileSync(
    file('sshd_config'),
    [
      ...addresses.map((one) => `ListenAddress ${one}:${port}`),
      `HostKey ${file('host_key')}`,
      `AuthorizedKeysFile ${file('authorized_keys')}`,
      ...settings,
      'PidFile none',
      'StrictModes no',
      'PermitRootLogin prohibit-password',
      'PasswordAuthentication no',
      'KbdInteractiveAuthentication no',
      'UsePAM no',
      'LogLevel VERBOSE',
      // Without a home folder, this machine's `.bashrc` has no effect.
      `SetEnv HOME=${folder} PATH=${file('bin')}:/usr/local/bin:/usr/bin:/bin`,
      '',
    ].join('\n'),
  );
  writeFileSync(
    file('ssh_config'),
    `Host *
  Port ${port}
  IdentityFile ${file('key')}
  IdentitiesOnly yes
  UserKnownHostsFile ${file('known_hosts')}
  GlobalKnownHostsFile /dev/null
`,
  );
  chmodSync(file('ssh_config'), 0o600);
  const child = spawn(program, ['-D', '-e', '-f', file('sshd_config')], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => {
    log += chunk.toString('utf8');
  });
  while (!log.includes('Server listening')) {
    if (child.exitCode !== null) throw new Error(`sshd: ${log}`);
    await new Promise((wake) => setTimeout(wake, 10));
  }
  return {
    folder,
    port,
    configFile: file('ssh_config'),
    knownHosts: file('known_hosts'),
    hostKey,
    logins: () => log.split('Accepted publickey').length - 1,
    commands: () => log.split('Starting session').length - 1,
    cut: () => cut(child),
    end: async () => {
      cut(child);
      const gone = new Promise((resolve) => child.once('exit', resolve));
      child.kill('SIGTERM');
      await gone;
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Each connection is a child process of the listener. */
function cut(listener: ChildProcess): void {
  for (const name of readdirSync('/proc').filter((one) => /^\d+$/.test(one))) {
    try {
      const parent = /\) \S (\d+) /.exec(readFileSync(`/proc/${name}/stat`, 'utf8'))?.[1];
      if (Number(parent) === listener.pid) process.kill(Number(name), 'SIGKILL');
    } catch {
      // The process has just ended.
    }
  }
}

/** A port without a listener. */
export async function freePort(address: string): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, address, resolve));
  const bound = server.address();
  await new Promise((resolve) => server.close(resolve));
  if (bound === null || typeof bound === 'string') throw new Error('no port');
  return bound.port;
}
