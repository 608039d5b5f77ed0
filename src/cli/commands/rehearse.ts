import type { Command } from 'commander';
import { spell } from '../../engine/contract/next-command.js';
import { runFolder } from '../../engine/journal/run-folder.js';
import { legendLines } from '../../lab/simulation/events.js';
import { shellWord } from '../../model/shell-word.js';
import { platformFor } from '../../operations/planning/change-request.js';
import { namedDcos } from '../../operations/planning/dcos-version.js';
import { badInput } from '../../operations/problem.js';
import type { Rehearsed } from '../../operations/rehearsal/rehearsed.js';
import { usualRehearsal } from '../../operations/rehearsal/repeat-simulation.js';
import { rehearse } from '../../operations/rehearse.js';
import { replayCounterexample } from '../../operations/replay.js';
import type { NotifyOptions } from '../../operations/run/run-choices.js';
import { replayDocument } from '../../output/plan/replay-document.js';
import { exitStatus, type ExitStatus } from '../exit-status.js';
import { assumedPlatformLines } from '../options/assumed-platform.js';
import {
  changeFieldsOf,
  type ChangeOptions,
  commonChangeOptions,
  withChangeOptions,
} from '../options/change-options.js';
import { detailsOption, EnvironmentCommand, integer, timeInMs } from '../options/environment-command.js';
import { inputOf } from '../options/file-options.js';
import { withNotifyOptions } from '../options/run-options.js';
import { planView } from '../plan/print-plan.js';
import { printOutcome } from '../run/print-outcome.js';
import { runOperator } from '../run/run-operator.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';
import { withDashboard } from '../watch/rehearsal-dashboard.js';

interface RehearseCommandOptions extends ChangeOptions, NotifyOptions {
  readonly tick: number;
  readonly clients: number;
  readonly pause: number;
  readonly simulate?: true;
  readonly seed?: number;
  readonly simulateFaults?: number;
  readonly counterexample?: true;
  readonly recover?: true;
  readonly runWhileStopped?: true;
  readonly watch?: true;
}

export function rehearseCommand(program: Program): Command {
  const command = withChangeOptions(new EnvironmentCommand('rehearse'))
    .description(
      'Run a plan on ZooKeeper servers on this machine while clients write. The report shows what they notice.',
    )
    .argument('[plan]', 'plan file; or describe the change with options')
    .addOption(detailsOption())
    .option('--tick <ms>', 'tickTime of the servers', timeInMs, usualRehearsal.tickMs)
    .option('--clients <n>', 'clients that write and read', integer(1), usualRehearsal.clients)
    .option('--pause <ms>', 'time between two writes of a client', timeInMs, usualRehearsal.pauseMs)
    .option('--watch', 'show the rehearsal on the dashboard; on a terminal until Ctrl-C')
    .option(
      '--run-while-stopped',
      'run the command of --while-stopped on this machine; default: leave it out',
    )
    .option('--simulate', 'simulate the servers; fast, and needs no Java')
    .option('--seed <n>', 'seed of the simulation; the same seed repeats it (default 1)', integer(0))
    .option('--simulate-faults <n>', 'random crashes and hangs in the simulation (default 0)', integer(0))
    .option(
      '--recover',
      'rehearse `succession recover`: the hosts of --gone are lost, and --replace names new ones',
    )
    .option('--counterexample', 'reproduce the failure of an unsafe plan file on real servers')
    .common('--platform', '--current', '--ensemble', ...commonChangeOptions, '--watch', '--simulate')
    .example(
      'Replace one of three members',
      'succession rehearse --platform zookeeper --ensemble 1:zk1,2:zk2,3:zk3 --replace zk2=zk4',
    )
    .example('Rehearse a plan file', 'succession rehearse plan.json')
    .example('Simulate two faults', 'succession rehearse plan.json --simulate --seed 7 --simulate-faults 2')
    .example(
      'Show how an unsafe plan loses writes',
      'succession rehearse examples/runbook-expansion.json --counterexample --tick 300',
    )
    .note(
      [
        'Events of a simulation (--verbose, and events.log of the run):',
        ...legendLines().map((line) => `  ${line}`),
      ].join('\n'),
    )
    .action(async (file: string | undefined, options: RehearseCommandOptions, self: Command) => {
      const context = program.context(self);
      const isFaultsGiven = self.getOptionValueSource('faults') !== 'default';
      program.end(
        options.counterexample
          ? await replay(context, file, options, isFaultsGiven)
          : await withDashboard(context, (serve) =>
              rehearseAndPrint(context, file, options, async (run) => {
                if (options.watch) await serve(runFolder(context.home, run));
              }),
            ),
      );
    });
  return withNotifyOptions(command);
}

async function rehearseAndPrint(
  context: CommandContext,
  file: string | undefined,
  options: RehearseCommandOptions,
  beforeRun: (run: string) => Promise<void>,
): Promise<ExitStatus> {
  const { operator, signal } = runOperator(context);
  const { current, ensemble, clients, simulate, seed, simulateFaults, notifyCommand, notifyUrl } = options;
  const request = {
    ...changeFieldsOf(options),
    plan: file === undefined ? undefined : await inputOf(file),
    home: context.home,
    tickMs: options.tick,
    pauseMs: options.pause,
    recover: options.recover,
    runWhileStopped: options.runWhileStopped,
    signal,
    platform: platformFor(options),
    current,
    ensemble,
    clients,
    simulate,
    seed,
    simulateFaults,
    notifyCommand,
    notifyUrl,
  };
  if (file === undefined && options.recover !== true)
    for (const line of assumedPlatformLines(options)) context.warn(line);
  const outcome = unlessFailed(context, await rehearse(request, { ...operator, beforeRun }));
  if ('run' in outcome) return printRehearsal(context, outcome);
  if (outcome.kind === 'unreachable') {
    context.terminal.err(planView(context, outcome.plan, context.palette, {}));
    return exitStatus.noSafePlan;
  }
  context.say('The ensemble already matches the target. There is nothing to do.');
  return exitStatus.done;
}

async function printRehearsal(context: CommandContext, outcome: Rehearsed): Promise<ExitStatus> {
  const { kind, run, servers } = outcome;
  const repeat = servers.kind === 'simulated' ? [`  repeat: ${servers.repeatCommand}`] : undefined;
  const status = await printOutcome(context, outcome, repeat);
  if (servers.kind === 'simulated' && kind !== 'refused' && kind !== 'busy')
    context.say(`Run ${run}. Events: ${servers.eventsFile}`);
  if (servers.kind === 'kept') {
    if (kind === 'refused')
      context.say(`Check the members: ${spell({ kind: 'status' }, servers.clusterFile)}`);
    context.say(
      `The lab stops after ${servers.lingerMs / 60_000} minutes. Stop it now: succession lab down --lab ${shellWord(servers.directory)}`,
    );
  }
  return status;
}

async function replay(
  context: CommandContext,
  file: string | undefined,
  options: RehearseCommandOptions,
  isFaultsGiven: boolean,
): Promise<ExitStatus> {
  const zookeeper = options.zookeeper ?? namedDcos({ ...options, platform: platformFor(options) })?.zookeeper;
  if (file === undefined)
    throw badInput(
      '--counterexample needs a plan file.',
      '  For example: succession rehearse plan.json --counterexample',
    );
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  const beforeReplay = (): void => void process.once('SIGINT', abort).once('SIGTERM', abort);
  const request = {
    home: context.home,
    signal: stop.signal,
    plan: await inputOf(file),
    faults: isFaultsGiven ? options.faults : undefined,
    zookeeper,
    tickMs: options.tick,
  };
  try {
    const { report } = unlessFailed(
      context,
      await replayCounterexample(request, { ...terminalOperator(context), beforeReplay }),
    );
    printResult(context, report, viewsOf(replayDocument(report)));
    return report.reproduced ? exitStatus.done : exitStatus.stopped;
  } finally {
    process.off('SIGINT', abort).off('SIGTERM', abort);
  }
}
