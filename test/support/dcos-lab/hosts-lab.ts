// A lab of whole hosts, controlled by the command line from within the lab's network.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { onHost } from '../../../tools/dcos-lab/lab/lab-process.js';
import { type CommandEnd, type RunningCommand, start } from '../commands/command.js';

/** A running lab. */
export interface HostsLab {
  readonly home: string;
  /** Contains `succession.yaml`, `ssh_config` and the machines. */
  readonly folder: string;
  /** Runs `succession` in the lab's network to its end. */
  readonly cli: (...args: readonly string[]) => Promise<CommandEnd>;
  /** Starts `succession` in the lab's network. */
  readonly begin: (...args: readonly string[]) => RunningCommand;
  /** Runs a command as root on a host and returns its standard output. Throws when it fails. */
  readonly on: (host: string, command: string) => Promise<string>;
  /** Runs `dcos-lab`, for example `dcos-lab kill HOST`. */
  readonly order: (...order: readonly string[]) => Promise<void>;
  readonly end: () => Promise<void>;
}

const bin = new URL('../../../bin/succession', import.meta.url).pathname;
const program = join(import.meta.dirname, '../../../tools/dcos-lab/dist/dcos-lab.mjs');
const succession = ['run', '--', process.execPath, bin];

/** Starts `dcos-lab` on the lab under `home`. */
export function startLabCommand(home: string, ...args: readonly string[]): RunningCommand {
  return start([program, ...args], home);
}

/** The words before a command, so that it runs in the network of the lab under `home`. */
export function inLab(home: string): readonly [string, ...string[]] {
  return ['env', `SUCCESSION_HOME=${home}`, process.execPath, program, 'run', '--'];
}

/** Runs `dcos-lab` to its end, on the lab under `home`. */
export function labCommand(home: string, ...args: readonly string[]): Promise<CommandEnd> {
  return startLabCommand(home, ...args).end;
}

/** The process in the lab's network. `lab run` only waits for it. */
export function innerProcess({ child }: RunningCommand): number {
  const { pid } = child;
  return Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ')[0]);
}

/** Starts hosts without DC/OS. The lab calls the first one its bootstrap host. Each sees the folders `shared`. */
export function bareHosts(
  name: string,
  [bootstrap, ...masters]: readonly string[],
  shared: readonly { readonly here: string; readonly there: string }[],
): Promise<HostsLab> {
  const dcos = { version: '1.9.10', variant: 'open' };
  const folders = shared.map(({ here, there }) => ({ here, there }));
  return hostsLab(
    { schema: 'succession.hosts-lab/1', name, dcos, bootstrap, masters, shared: folders },
    '--bare',
  );
}

/** Starts the hosts of a lab file. `--bare` installs nothing on them. */
export async function hostsLab(file: object, ...options: readonly '--bare'[]): Promise<HostsLab> {
  const home = mkdtempSync(join(tmpdir(), 'succession-hosts-'));
  const folder = join(home, 'labs', 'dcos');
  writeFileSync(join(home, 'lab.yaml'), stringify(file));
  // After Ctrl-C no hook runs. The guard then reads the end of its input, and removes the lab.
  const removal = 'cat; "$0" "$1" down; rm -rf "$SUCCESSION_HOME"';
  const guard = spawn('sh', ['-c', removal, process.execPath, program], {
    env: { ...process.env, SUCCESSION_HOME: home },
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  const end = async (): Promise<void> => {
    await labCommand(home, 'down');
    guard.kill();
    rmSync(home, { recursive: true, force: true });
  };
  const up = await labCommand(home, 'up', join(home, 'lab.yaml'), ...options);
  if (up.status !== 0) {
    await end();
    throw new Error(`no lab: ${up.err}`);
  }
  return {
    home,
    folder,
    cli: (...args) => labCommand(home, ...succession, ...args),
    begin: (...args) => startLabCommand(home, ...succession, ...args),
    on: async (host, command) => {
      const { status, stdout, stderr } = await onHost(folder, host, command);
      if (status !== 0) throw new Error(`${host}: ${command}: status ${status}\n${stdout}\n${stderr}`);
      return stdout;
    },
    order: async (...order) => {
      const { status, out, err } = await labCommand(home, ...order);
      if (status !== 0) throw new Error(`${order.join(' ')}: status ${status ?? 'none'}\n${out}\n${err}`);
    },
    end,
  };
}
