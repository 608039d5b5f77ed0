import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { CommandError, exitStatus } from '../../src/cli/exit-status.js';
import { defaultHome } from '../../src/operations/state-folder.js';
import type { OrderResult } from '../../src/lab/processes/daemon-client.js';
import { quote } from '../../src/remote/quote.js';
import type { HostsFile } from './lab/lab-file.js';
import { hostsClusterPath, isHostsLab, sshConfigPath } from './lab/lab-folder.js';
import { runInLab } from './lab/lab-process.js';
import { giveOrder, hostsStatus, stopHosts, waitReady, wipeHost } from './lab/lab.js';
import { sampleReplacement, whyIgnoreAudit } from './lab/sample-change.js';
import { bringUp, labFileAt } from './lab/up.js';

const bootLimitMs = 60_000;
const exampleFile = 'tools/dcos-lab/examples/3-masters.yaml';

/** Each command sets `process.exitCode` or throws a `CommandError`. */
export function labProgram(): Command {
  const { env } = process;
  const program = new Command('dcos-lab')
    .description('Boot systemd hosts on this machine, with stand-ins for DC/OS on them (root on Linux).')
    .option('--lab <folder>', 'folder of the lab', defaultFolder())
    .exitOverride();
  const folder = (): string => program.opts<{ lab: string }>().lab;
  const order = (name: string, description: string): Command =>
    program.command(name).description(description).argument('<address>', 'address of a host');
  const give = async (...words: readonly [verb: string, address: string, ...rest: string[]]): Promise<void> =>
    report(words, await giveOrder(upFolder(folder()), words.join(' ')));

  program
    .command('up')
    .description('Boot the hosts of a file, and install DC/OS on them.')
    .argument('<file>', `such as ${exampleFile}`)
    .option('--bare', 'boot the hosts, and install nothing')
    .action(async (path: string, options: { bare?: true }) => {
      const file = await labFileAt(path);
      const trouble = await bringUp(folder(), file, options.bare === true ? 'bare' : 'dcos');
      await showStatus(folder());
      if (trouble !== undefined)
        throw refusal(
          `DC/OS was not installed: ${trouble}`,
          `The hosts are up. Look at them, then: ${labCommand(folder(), 'down')}`,
        );
      if (options.bare !== true) showNextCommands(folder(), file);
    });
  program
    .command('status')
    .description('Show the hosts, and the faults that were injected.')
    .option('--json', 'print JSON')
    .action(async (options: { json?: true }) => {
      const isUp = await showStatus(folder(), options.json);
      process.exitCode = isUp ? exitStatus.done : exitStatus.notAsExpected;
    });
  program
    .command('down')
    .description('Stop every host, and delete the lab.')
    .option('--keep-files', 'keep the folder, with its logs and disks')
    .action((options: { keepFiles?: true }) =>
      stopHosts(folder(), options.keepFiles === true ? 'keep' : 'remove'),
    );
  program
    .command('run')
    .description('Run a command in the network of the lab. The hosts are reachable only from there.')
    .argument('<command...>', 'command, after `--`')
    .action((command: readonly string[]) => enter(folder(), command));
  program
    .command('shell')
    .description('Open a shell in the network of the lab.')
    .action(() => enter(folder(), [env['SHELL'] ?? '/bin/sh']));

  order('start', 'Boot a host, and wait for its SSH server.').action(async (address: string) => {
    await give('start', address);
    report(['start', address], await waitReady(folder(), address, bootLimitMs));
  });
  order('stop', 'Shut a host down.').action((address: string) => give('stop', address));
  order('reboot', 'Reboot a host, and wait for its SSH server.').action(async (address: string) => {
    await give('reboot', address);
    report(['reboot', address], await waitReady(folder(), address, bootLimitMs));
  });
  order('kill', 'Cut the power of a host.').action((address: string) => give('kill', address));
  order('wipe', 'Cut the power of a host, and delete its disk.')
    .option('--new-host-key', 'give the host an SSH key that known_hosts does not have')
    .action(async (address: string, options: { newHostKey?: true }) => {
      const hostKey = options.newHostKey === true ? 'new-key' : 'same-key';
      report(['wipe', address], await wipeHost(upFolder(folder()), address, hostKey));
    });
  order('partition', 'Drop every packet from and to a host.')
    .option('--from <address>', 'drop only the packets between the host and this one', '')
    .action((address: string, options: { from: string }) => give('partition', address, options.from));
  order('slow', 'Delay every packet from and to a host.')
    .requiredOption('--delay <ms>', 'delay in each direction, in ms', delay)
    .action((address: string, options: { delay: number }) => give('slow', address, String(options.delay)));
  order('clock-skew', 'Shift the clock of the programs that start on a host from now on.')
    .requiredOption('--by <seconds>', 'such as 90 or -3600; 0 ends the shift', wholeNumber)
    .action((address: string, options: { by: number }) => give('clock-skew', address, String(options.by)));
  order('fill-disk', 'Fill the disk of a host.').action((address: string) => give('fill-disk', address));
  order('heal', 'End the faults of a host’s network, clock and disk.').action((address: string) =>
    give('heal', address),
  );
  return program;
}

function defaultFolder(): string {
  return join(process.env['SUCCESSION_HOME'] || defaultHome(process.env), 'labs', 'dcos');
}

/** A command for the lab in `directory`, as a person types it. */
function labCommand(directory: string, ...words: readonly string[]): string {
  return `npm run dcos-lab -- ${quote(...(directory === defaultFolder() ? [] : ['--lab', directory]), ...words)}`;
}

/**
 * Whether `run` and `shell` give Succession the cluster file of the lab. A file of the user comes first. Tests and
 * benchmarks start the lab without npm, and name their own files.
 */
function setsClusterFile(): boolean {
  const { npm_lifecycle_event: script, SUCCESSION_CLUSTER: named } = process.env;
  return script === 'dcos-lab' && named === undefined && !existsSync('succession.yaml');
}

function showNextCommands(directory: string, file: HostsFile): void {
  const cluster = setsClusterFile() ? [] : ['--cluster', hostsClusterPath(directory)];
  const succession = (args: readonly string[]): string =>
    `  ${labCommand(directory, 'run', '--', './bin/succession', ...args, ...cluster)}`;
  const replacement = sampleReplacement(file);
  const lines = [
    'Check the cluster:',
    succession(['status']),
    ...(replacement === null ? [] : ['Replace a master:', succession(replacement), `  ${whyIgnoreAudit}`]),
    'Delete the lab:',
    `  ${labCommand(directory, 'down')}`,
  ];
  process.stderr.write(`\n${lines.join('\n')}\n`);
}

/** Prints the lab. Returns whether it is up. */
async function showStatus(directory: string, json = false): Promise<boolean> {
  const status = await hostsStatus(directory);
  if (json) process.stdout.write(`${JSON.stringify(status, null, 2)}\n`);
  else if (status.kind === 'none') process.stderr.write(`There is no lab in ${directory}.\n`);
  else if (status.kind === 'stale')
    process.stderr.write(
      `The lab in ${directory} has ended, and none of its processes runs. Delete it: ${labCommand(directory, 'down')}\n`,
    );
  else {
    const rows = status.hosts.map(({ address, role, on, troubles }) =>
      [address.padEnd(15), role.padEnd(13), (on ? 'on' : 'off').padEnd(5), troubles.join(', ')].join('  '),
    );
    process.stdout.write(
      `${rows.join('\n')}\ncluster file: ${hostsClusterPath(directory)}\nssh: ${labCommand(directory, 'run', '--', 'ssh', '-F', sshConfigPath(directory))} ADDRESS\n`,
    );
  }
  return status.kind === 'up';
}

async function enter(directory: string, command: readonly string[]): Promise<void> {
  if (setsClusterFile()) process.env['SUCCESSION_CLUSTER'] = resolve(hostsClusterPath(directory));
  const status = await runInLab(upFolder(directory), command);
  if (status === null)
    throw refusal(`the lab in ${directory} is down`, `Delete it: ${labCommand(directory, 'down')}`);
  process.exitCode = status;
}

function upFolder(directory: string): string {
  if (isHostsLab(directory)) return directory;
  throw refusal(`there is no lab in ${directory}`, `Start one: ${labCommand(directory, 'up', exampleFile)}`);
}

function report([verb, address]: readonly string[], result: OrderResult): void {
  if (result.kind !== 'done')
    throw new CommandError(exitStatus.badInput, [`${verb} ${address}: ${result.reason}.`]);
  process.stderr.write(`${verb} ${address}: done\n`);
}

function refusal(reason: string, remedy: string): CommandError {
  return new CommandError(exitStatus.notAsExpected, [`No lab: ${reason}.`, `  ${remedy}`]);
}

/** Accepts `200` and `200ms`. */
function delay(text: string): number {
  const value = wholeNumber(text.replace(/ms$/, ''));
  if (value <= 0) throw new InvalidArgumentError('It must be more than 0.');
  return value;
}

function wholeNumber(text: string): number {
  const value = Number(text);
  if (text.trim() === '' || !Number.isInteger(value))
    throw new InvalidArgumentError('It must be a whole number.');
  return value;
}
