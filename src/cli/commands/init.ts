import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type Command, Option } from 'commander';
import { spell } from '../../engine/contract/next-command.js';
import { shellWord } from '../../model/shell-word.js';
import { keepCompleteFile } from '../../operations/cluster/earlier-files.js';
import { badInput } from '../../operations/problem.js';
import { status } from '../../operations/status.js';
import type { ClusterStatus } from '../../output/status/status-schema.js';
import { statusDocument } from '../../output/status/status.js';
import { isWorking } from '../../output/status/verdict.js';
import { openPlaces, starterFile } from '../../platforms/dcos/discover/starter-file.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { usualClusterFile } from '../../operations/cluster/cluster-file.js';
import { exitStatus, type ExitStatus } from '../exit-status.js';
import { type DcosOptions, dcosStarter } from '../init/dcos-starter.js';
import { type KubernetesOptions, kubernetesStarter } from '../init/kubernetes-starter.js';
import { plainStarter, type PlainOptions } from '../init/plain-starter.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed, withCommandConnections } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';

interface InitOptions extends DcosOptions, PlainOptions, KubernetesOptions {
  readonly outputFile: string;
}

export function initCommand(program: Program): Command {
  return new EnvironmentCommand('init')
    .description(
      'Write a cluster file. For ZooKeeper, read everything from the members or from a StatefulSet. For DC/OS, read the genconf folder.',
    )
    .argument('[hosts...]', 'one or more members of a ZooKeeper ensemble, as HOST or USER@HOST')
    .option('--name <name>', 'name of the ensemble; default: from its members, such as zk-staging-3f9a')
    .option('--zoo-cfg <file>', 'zoo.cfg of the member, if several servers run on its host')
    .option('--statefulset <name>', 'StatefulSet of an ensemble on Kubernetes')
    .option('--namespace <name>', 'namespace of the StatefulSet; default: that of the context')
    .option('--context <name>', 'context of kubectl; default: the current one')
    .option('--kubeconfig <file>', 'configuration of kubectl; default: KUBECONFIG, or ~/.kube/config')
    .option('--container <name>', 'container of the server; default: the one in which it is found')
    .option('--genconf <folder>', 'genconf folder of DC/OS on this machine')
    .option('--bootstrap <address>', 'bootstrap node of DC/OS, to read the folder over SSH')
    .option('--directory <folder>', 'folder of genconf/ on the bootstrap node')
    .option('--output-file <file>', 'new cluster file', usualClusterFile)
    .option('--ssh-config <file>', 'SSH configuration; default: your ssh_config')
    .option('--ssh-user <name>', 'SSH user; default: as in the SSH configuration')
    .addOption(
      new Option('--sudo <how>', 'sudo for commands on hosts').choices(['none', 'passwordless', 'password']),
    )
    .option('--sudo-password-file <file>', 'file with the password, for --sudo password')
    .example('Describe the ensemble of zk1', 'succession init zk1')
    .example('Describe an ensemble on Kubernetes', 'succession init --statefulset zk --namespace kafka')
    .example('Describe a DC/OS cluster, on its bootstrap node', 'succession init --genconf genconf')
    .example(
      'Describe a DC/OS cluster from another machine',
      'succession init --bootstrap 10.0.0.9 --directory /root/dcos --ssh-user centos',
    )
    .action(async (hosts: readonly string[], options: InitOptions, command: Command) => {
      const context = program.context(command);
      const { genconf, bootstrap, directory } = options;
      const isDcos = [genconf, bootstrap, directory].some((option) => option !== undefined);
      const { statefulset } = options;
      if ([isDcos, hosts.length > 0, statefulset !== undefined].filter(Boolean).length !== 1)
        throw badInput(
          'For ZooKeeper, name a member: succession init HOST',
          'For ZooKeeper on Kubernetes, name the StatefulSet: succession init --statefulset NAME',
          'For DC/OS, name the genconf folder: succession init --genconf FOLDER, or --bootstrap ADDRESS --directory FOLDER',
        );
      const configuration = hosts.find((word) => /(?:^|\/)(?:config\.yaml|genconf\/?)$/.test(word));
      if (configuration !== undefined)
        throw badInput(
          `${configuration} is no host. For a DC/OS cluster, use:`,
          `  succession init --genconf ${shellWord(configuration.endsWith('.yaml') ? dirname(configuration) : configuration)}`,
        );
      await withCommandConnections(context, async () =>
        isDcos
          ? describeDcos(context, options)
          : program.end(
              await (statefulset === undefined
                ? describeEnsemble(context, hosts, options)
                : describeStatefulSet(context, statefulset, options)),
            ),
      );
    });
}

/** Writes the cluster file of a plain ensemble, and shows its status. */
async function describeEnsemble(
  context: CommandContext,
  hosts: readonly string[],
  options: InitOptions,
): Promise<ExitStatus> {
  const { text, isRunning, summary, open } = await plainStarter(hosts, options);
  await writeNew(options.outputFile, text);
  context.say(`${options.outputFile}: ${summary[0] ?? ''}`, ...summary.slice(1));
  const cluster = open(options.outputFile);
  // An `init` during an outage must not replace what an earlier one has found.
  if (isRunning) await keepForOutage(context, cluster, 'the key `commands` in the cluster file');
  if (!isWorking(await showStatus(context, options.outputFile))) return exitStatus.notAsExpected;
  const file = options.outputFile === usualClusterFile ? '' : options.outputFile;
  context.say(
    cluster.ensemble.length === 1
      ? `Grow it to an ensemble of three: ${spell({ kind: 'exchange', leaving: [], joining: ['HOST', 'HOST'] }, file)}`
      : `Replace a member: ${spell({ kind: 'exchange', leaving: ['OLD'], joining: ['NEW'] }, file)}`,
  );
  return exitStatus.done;
}

/** Writes the cluster file of a StatefulSet, and shows its status. */
async function describeStatefulSet(
  context: CommandContext,
  name: string,
  options: InitOptions,
): Promise<ExitStatus> {
  const { text, summary, cluster, isRunning } = await kubernetesStarter(name, options);
  await writeNew(options.outputFile, text);
  context.say(`${options.outputFile}: ${summary}`);
  if (isRunning) await keepForOutage(context, cluster, 'a moment at which a container runs');
  const file = options.outputFile === usualClusterFile ? '' : options.outputFile;
  const found = await showStatus(context, options.outputFile);
  if (!isWorking(found)) return exitStatus.notAsExpected;
  if (found.checks?.findings.some(({ effect }) => effect === 'no-run') !== true)
    context.say(`When the pods need a restart: ${spell({ kind: 'restart' }, file)}`);
  return exitStatus.done;
}

/** Runs `status` itself with the new file, so that both give the same causes and the same next commands. */
async function showStatus(context: CommandContext, file: string): Promise<ClusterStatus> {
  const outcome = unlessFailed(
    context,
    await status({ cluster: file, home: context.home }, terminalOperator(context)),
  );
  printResult(context, outcome.status, viewsOf(statusDocument(outcome.status)));
  return outcome.status;
}

/** The cluster file is written, so a state folder that can't be written is no reason to fail. `need`: what replaces the copy. */
async function keepForOutage(context: CommandContext, cluster: LiveCluster, need: string): Promise<void> {
  try {
    await keepCompleteFile(context.home, cluster);
  } catch (error) {
    const [reason = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
    context.warn(
      `How the servers start was not saved: ${reason}`,
      `  If all servers are down, \`succession recover\` may need ${need}.`,
    );
  }
}

async function describeDcos(context: CommandContext, options: InitOptions): Promise<void> {
  const starter = await dcosStarter(options);
  await writeNew(options.outputFile, starterFile(starter));
  if (starter.warnings.length > 0) context.warn(...starter.warnings);
  const open = openPlaces(starter);
  context.say(
    `${options.outputFile}: ${starter.masters.length} masters of ${starter.name ?? 'a cluster without a name'}.`,
    ...(open.length === 0 ? [] : ['Complete these settings:', ...open.map((line) => `  ${line}`)]),
    `Check the file, then run: ${spell({ kind: 'status' }, options.outputFile)}`,
  );
}

/** Never overwrites a file. */
async function writeNew(file: string, text: string): Promise<void> {
  try {
    await writeFile(file, text, { flag: 'wx' });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST')
      throw badInput(`${file} exists already.`, '  Move it, or name another file with --output-file.');
    throw badInput(`${file}: ${reason}`, '  Name another file with --output-file.');
  }
}
