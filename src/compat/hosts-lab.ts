// In release db89dd94, `succession lab` also ran the lab of DC/OS hosts. That lab is now tools/dcos-lab,
// which only a checkout has. The former commands lead to it. Help does not list them.

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { type Command, Option } from 'commander';
import { isObject } from '../migrations/json-edits.js';

/** A subcommand of `lab` that was called. */
export interface HostsLabCall {
  readonly command: Command;
  /** The folder of the lab. */
  readonly folder: string;
  readonly isJson: boolean;
  readonly terminal: { readonly out: (text: string) => void; readonly err: (text: string) => void };
  /** Receives the exit status. */
  readonly end: (status: number) => void;
}

/** Options for hosts, by subcommand. tools/dcos-lab has them under the same names, except `--hosts`. */
const hostOptions: Readonly<Record<string, readonly string[]>> = {
  up: ['--hosts <file>', '--bare'],
  wipe: ['--new-host-key'],
  partition: ['--from <address>'],
  slow: ['--delay <time>'],
  'clock-skew': ['--by <seconds>'],
};

/** Subcommands that only a lab of hosts has. */
const hostCommands = [
  'run <command...>',
  'shell',
  ...['stop', 'reboot', 'heal', 'fill-disk', 'partition', 'slow', 'clock-skew'].map(
    (name) => `${name} <address>`,
  ),
];

/** Adds the former subcommands and options to `lab`. */
export function withHostsLab(lab: Command, callOf: (command: Command) => HostsLabCall): Command {
  for (const usage of hostCommands)
    lab
      .command(usage, { hidden: true })
      .description('Command of the lab of DC/OS hosts: see tools/dcos-lab/README.md in a checkout.')
      .option('--lab <folder>', 'folder of the lab; default: under --home')
      .action(function (this: Command) {
        return forward(callOf(this));
      });
  for (const command of lab.commands)
    for (const flags of hostOptions[command.name()] ?? []) command.addOption(new Option(flags).hideHelp());
  return lab;
}

/**
 * For a subcommand that both labs have: runs it in the lab of hosts if that is meant. False: the lab of
 * servers is meant.
 */
export async function leadToHostsLab(call: HostsLabCall): Promise<boolean> {
  const { command, folder, terminal, end } = call;
  const hasHosts = existsSync(join(folder, 'hosts.json'));
  if (!hasHosts && command.getOptionValue('hosts') === undefined) return false;
  if (command.name() === 'up' && command.getOptionValue('hosts') === undefined) {
    terminal.err(`${folder} already contains a lab of hosts.\n  End it first: succession lab down\n`);
    end(notAsExpected);
  } else await forward(call);
  return true;
}

/** The exit status of release db89dd94 when it had no lab. */
const notAsExpected = 5;

/** This code runs from src/compat/, from dist/, or from a build of a checkout in dist/builds/. */
const root = fileURLToPath(import.meta.url).replace(/\/(?:src\/compat|dist(?:\/builds\/\w+)?)\/[^/]+$/, '');
const tool = join(root, 'tools/dcos-lab');

async function forward({ command, folder, isJson, terminal, end }: HostsLabCall): Promise<void> {
  if (!existsSync(join(tool, 'build.mjs'))) {
    terminal.err(
      'The lab of DC/OS hosts is not part of the installed package.\n' +
        '  Clone the repository of Succession, run `npm ci` there, and repeat this command with ./bin/succession.\n',
    );
    return end(notAsExpected);
  }
  const built = await runNode([join(tool, 'build.mjs')], 'inherit');
  if (built.status !== 0) return end(built.status);
  const lab = [join(tool, 'dist/dcos-lab.mjs'), '--lab', folder];
  const name = command.name();
  if (!isJson || (name !== 'up' && name !== 'status'))
    return end((await runNode([...lab, ...wordsOf(command)], 'inherit')).status);
  const up = name === 'up' ? await runNode([...lab, ...wordsOf(command)], 'pipe') : null;
  if (up !== null && up.status !== 0) return end(up.status);
  const { status, out } = await runNode([...lab, 'status', '--json'], 'pipe');
  const printed: unknown = out === '' ? null : JSON.parse(out);
  if (isObject(printed))
    terminal.out(`${JSON.stringify({ schema: 'succession.hosts/1', ...printed }, null, 2)}\n`);
  end(status);
}

/**
 * The same command for tools/dcos-lab. Options can come from environment variables, which the tool does not
 * read.
 */
function wordsOf(command: Command): readonly string[] {
  const name = command.name();
  const options = command.options
    .filter(({ hidden, long }) => long === '--keep-files' || (hidden && long !== '--hosts'))
    .flatMap((option) => {
      const value: unknown = command.getOptionValue(option.attributeName());
      if (value === true) return [`--${option.name()}`];
      return typeof value === 'string' ? [`--${option.name()}=${value}`] : [];
    });
  const args = name === 'up' ? [hostsFile(String(command.getOptionValue('hosts')))] : command.args;
  return [name, ...options, '--', ...args];
}

/** The two example files have moved with the lab. */
function hostsFile(file: string): string {
  const example = /(?:^|\/)examples\/lab-([35]-masters\.yaml)$/.exec(file)?.[1];
  return example === undefined || existsSync(file) ? file : join(tool, 'examples', example);
}

async function runNode(
  args: readonly string[],
  output: 'inherit' | 'pipe',
): Promise<{ readonly status: number; readonly out: string }> {
  const child = spawn(process.execPath, args, { stdio: ['inherit', output, 'inherit'] });
  // Ctrl-C reaches the child through the terminal, and the child decides whether it ends. A SIGTERM reaches
  // only this process.
  const [wait, pass] = [(): void => undefined, (): void => void child.kill('SIGTERM')];
  process.on('SIGINT', wait).on('SIGTERM', pass);
  try {
    const ended = new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) =>
        resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
      );
    });
    const [status, out] = await Promise.all([ended, child.stdout === null ? '' : text(child.stdout)]);
    return { status, out };
  } finally {
    process.off('SIGINT', wait).off('SIGTERM', pass);
  }
}
