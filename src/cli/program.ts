// The commands of the program, each with its line in `succession --help`.

import { type Command, Option } from 'commander';
import { visible } from '../model/visible.js';
import { badInput } from '../operations/problem.js';
import { EnvironmentCommand } from './options/environment-command.js';
import { refuseRestoreOfAll, refuseStrayHosts, refuseYesForRecovery } from './options/meant-command.js';
import {
  commandContext,
  type Program,
  type GlobalOptions,
  type Terminal,
  monitorFormats,
  commonFormats,
} from './terminal/terminal.js';
import { commit, version } from '../operations/version.js';

/** The commands by job, in the order of `succession --help`. */
const groups = {
  'Look at an ensemble': {
    init: 'Write a cluster file for a running ensemble',
    status: 'Show members, leader and failure tolerance',
    tree: 'Show what fills the tree of znodes, now or in the past',
    history: 'Show who has deleted or changed znodes, and when',
    explain: 'Explain a line of a log, a whole log, or a failure code',
  },
  'Change it': {
    plan: 'Show what apply would do, and change nothing',
    apply: 'Replace, add, remove, restart or upgrade members',
    verify: 'Prove that a plan is safe',
    rehearse: 'Run a plan on test servers on this machine',
  },
  'Follow a run': {
    watch: 'Show a run or a plan in the browser',
    approve: 'Approve or reject what a run waits for',
    resume: 'Continue a run',
    rollback: 'Undo the current stage of a run',
    runs: 'List runs, or abandon one',
    show: 'Show the report of a run',
  },
  'Save and recover data': {
    backup: 'Copy the data of the ensemble into an archive',
    backups: 'List or delete the backups and kept disks on the hosts',
    restore: 'Put deleted znodes back while the ensemble serves',
    recover: 'Recover a lost quorum, or restore a backup',
  },
  'DC/OS': {
    agents: 'Give DC/OS agents the configuration of their masters',
    audit: 'Find hard-coded addresses of DC/OS masters',
  },
  'Learn and set up': {
    help: 'List, show or search the pages of the manual',
    lab: 'Run ZooKeeper servers for tests on this machine',
    completion: 'Print a completion script for your shell',
  },
};

type CommandName = { [Job in keyof typeof groups]: keyof (typeof groups)[Job] }[keyof typeof groups];

type LoadCommand = () => Promise<(program: Program) => Command>;

const loaders: Readonly<Record<string, LoadCommand>> = {
  init: async () => (await import('./commands/init.js')).initCommand,
  status: async () => (await import('./commands/status.js')).statusCommand,
  plan: async () => (await import('./commands/plan.js')).planCommand,
  verify: async () => (await import('./commands/verify.js')).verifyCommand,
  rehearse: async () => (await import('./commands/rehearse.js')).rehearseCommand,
  apply: async () => (await import('./commands/apply.js')).applyCommand,
  resume: async () => (await import('./commands/resume.js')).resumeCommand,
  rollback: async () => (await import('./commands/resume.js')).rollbackCommand,
  tree: async () => (await import('./commands/tree.js')).treeCommand,
  backup: async () => (await import('./commands/backup.js')).backupCommand,
  backups: async () => (await import('./commands/backups.js')).backupsCommand,
  history: async () => (await import('./commands/history.js')).historyCommand,
  restore: async () => (await import('./commands/restore.js')).restoreCommand,
  recover: async () => (await import('./commands/recover.js')).recoverCommand,
  approve: async () => (await import('./commands/approve.js')).approveCommand,
  watch: async () => (await import('./commands/watch.js')).watchCommand,
  runs: async () => (await import('./commands/runs.js')).runsCommand,
  show: async () => (await import('./commands/show.js')).showCommand,
  explain: async () => (await import('./commands/explain.js')).explainCommand,
  agents: async () => (await import('./commands/agents.js')).agentsCommand,
  audit: async () => (await import('./commands/audit.js')).auditCommand,
  lab: async () => (await import('./commands/lab.js')).labCommand,
  completion: async () => (await import('./commands/completion.js')).completionCommand,
  help: async () => (await import('./commands/help.js')).helpCommand,
} satisfies Record<CommandName, LoadCommand>;

/**
 * The program. Commands that `argv` does not contain have only their name and summary: loading all takes a
 * second.
 *
 * @param argv null loads every command
 * @param end receives the exit status of the command that ran, unless it is 0
 */
export async function buildProgram(
  terminal: Terminal,
  end: (status: number) => void,
  argv: readonly string[] | null,
): Promise<Command> {
  const forCommands: Program = {
    context: (command) => {
      const options = command.optsWithGlobals<GlobalOptions>();
      // A variable of the environment also holds for the next command.
      for (const name of ['home', 'cluster'] as const)
        if (options[name] && command.getOptionValueSourceWithGlobals(name) === 'cli')
          terminal.nameOptions({ [name]: options[name] });
      return commandContext(terminal, options);
    },
    end,
  };
  const program = new EnvironmentCommand('succession')
    .description(
      'Check, change, upgrade, back up and recover a ZooKeeper ensemble: on hosts, Kubernetes and DC/OS.',
    )
    // Commander prints this text as soon as it reads --version, before it reads further options.
    .version(
      argv?.includes('--details') === true ? versionDetails() : version,
      '-V, --version',
      'print the version; with --details also the commit',
    )
    .helpOption('-h, --help', 'print help')
    .addOption(
      new Option('-o, --output <format>', 'format')
        .choices([...commonFormats, ...monitorFormats])
        .default('text'),
    )
    .option('--no-color', 'disable colours')
    .option('-q, --quiet', 'print only results and errors')
    .option('-v, --verbose', 'print each check of a gate')
    .option('--home <folder>', 'folder of runs and labs (default $XDG_STATE_HOME/succession)')
    .showHelpAfterError('(--help lists commands and options)')
    .configureOutput({ writeOut: terminal.out, writeErr: terminal.err })
    .example(
      'Plan a change; this touches no server',
      'succession plan --current zk1,zk2,zk3 --replace zk2=zk4',
    )
    .example('Plan and run a change of the cluster in succession.yaml', 'succession apply --replace zk2=zk4')
    .note(
      `Exit status:
  0  done, or the plan is safe
  1  internal error
  2  invalid input
  3  no safe plan
  4  stopped; \`succession resume\` continues
  5  the cluster is not as expected; nothing was changed
  6  another run holds the lock
  7  the run has finished, but the ensemble is failing`,
    )
    .note('Each option is also an environment variable: SUCCESSION_HOME is --home.');
  for (const [job, summaries] of Object.entries(groups))
    for (const [name, summary] of Object.entries(summaries)) {
      const load = argv === null || argv.includes(name) ? loaders[name] : undefined;
      const command = load === undefined ? new EnvironmentCommand(name) : (await load())(forCommands);
      program.addCommand(command.summary(summary).helpGroup(`${job}:`));
    }
  if (argv === null || argv.includes('complete'))
    program.addCommand((await import('./commands/completion.js')).completeCommand(forCommands), {
      hidden: true,
    });
  program.hook('preAction', (_, command) => refuseControlCharacters(command));
  program.hook('preSubcommand', (_, command) => {
    const { output } = program.opts<GlobalOptions>();
    if (
      !['status', 'complete', 'help'].includes(command.name()) &&
      monitorFormats.some((format) => format === output)
    )
      throw badInput(
        `--output ${output} works only with \`succession status\`.`,
        '  Choose text, json, markdown or html.',
      );
    refuseStrayHosts(command, program.args.slice(1));
    refuseRestoreOfAll(command, program.args.slice(1));
    refuseYesForRecovery(command, program.args.slice(1));
  });
  return prepare(program);
}

function versionDetails(): string {
  return [
    version,
    `commit ${commit}`,
    `Node ${process.versions.node} on ${process.platform} ${process.arch}`,
  ].join('\n');
}

/** Every command throws instead of exiting. */
function prepare(command: Command): Command {
  command.exitOverride().copyInheritedSettings(command.parent ?? command);
  for (const child of command.commands) prepare(child);
  return command;
}

/** C0, DEL and C1: https://www.unicode.org/charts/PDF/U0000.pdf and U0080.pdf. */
const control = /\p{Cc}/u;

/** Options with a shell command, which can have several lines. */
const programs: readonly string[] = ['notifyCommand'];

/** Throws bad input for the first option or argument with a control character. */
function refuseControlCharacters(command: Command): void {
  const options = Object.entries(command.optsWithGlobals<Record<string, unknown>>())
    .filter(([name]) => !programs.includes(name))
    .map(([name, value]) => [
      `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`,
      value,
    ]);
  const args = command.registeredArguments
    // People paste lines of a log after `help`, with tabs and colours.
    .filter((argument) => !argument.variadic && command.name() !== 'help')
    .map((argument, index) => [`<${argument.name()}>`, command.args[index]]);
  for (const [name, value] of [...options, ...args])
    for (const text of [value].flat())
      if (typeof text === 'string' && control.test(text))
        throw badInput(`${String(name)}: '${visible(text)}' contains a control character.`, '  Remove it.');
}
