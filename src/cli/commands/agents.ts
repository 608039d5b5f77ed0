import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import type { HostFault } from '../../engine/contract/host-fault.js';
import {
  type JournalledRound,
  journalledRound,
  type RoundStart,
} from '../../engine/journal/agents-journal.js';
import type { AgentResult, AgentsLeft } from '../../engine/contract/task-data.js';
import { addressesIn } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { countWords } from '../../model/wording.js';
import { taskProgressText } from '../../output/live/task-progress-text.js';
import { agentsDocument, type AgentsReport } from '../../output/status/agents.js';
import {
  agentsCommandLine,
  type AgentsContext,
  type ClusterAgents,
  type EarlierRuns,
  type LiveCluster,
  type RoundEnd,
} from '../../platforms/live-cluster.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { deadline, withTransport } from '../cluster/cluster.js';
import { clusterFile, clusterOption } from '../cluster/cluster-file.js';
import { readCluster } from '../cluster/observe-cluster.js';
import { badInput, CommandError, exitStatus, type ExitStatus } from '../exit-status.js';
import {
  type AppendRecord,
  earlierRuns,
  earlierRounds,
  withAgentsJournal,
} from '../history/earlier-agents.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { requireYes } from '../run/consent.js';
import { drivenLines } from '../run/finish-run.js';
import { type Interrupts, listenForInterrupts } from '../run/interrupts.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { CommandContext, CommandHost } from '../terminal/terminal.js';
import { version } from '../version.js';

interface AgentsOptions {
  readonly cluster?: string;
  readonly check?: true;
  readonly export?: string;
  readonly yes?: true;
}

/** What one call works with. `file`: the cluster file. */
interface Call {
  readonly context: CommandContext;
  readonly file: string;
  readonly cluster: string;
  readonly agents: ClusterAgents;
  readonly round: JournalledRound;
  readonly interrupts: Interrupts;
}

/** In ms, between two lines of progress. */
const heartbeatMs = 5_000;

/** `succession agents`: gives DC/OS agents the configuration of their masters. */
export function agentsCommand(host: CommandHost): Command {
  return new EnvironmentCommand('agents')
    .description('Give the configuration of the DC/OS masters to each agent that does not have it.')
    .addOption(clusterOption())
    .option('--check', 'list the agents that are not done, and change nothing')
    .addOption(
      new Option('--export <folder>', 'write the script and the host list for Ansible or clush').conflicts(
        'check',
      ),
    )
    .option('-y, --yes', 'do not ask before the first change')
    .example('Finish agents that were down during a run', 'succession agents --cluster succession.yaml')
    .example(
      'Update them with your own program',
      'succession agents --cluster succession.yaml --export agents',
    )
    .note(
      'Exit status: 0 all agents are done; 4 some are left; 5 some are left, and nothing was changed; 6 a run or another call is active.',
    )
    .action(async (options: AgentsOptions, command: Command) => {
      const context = host.context(command);
      const file = clusterFile(context, options.cluster);
      const cluster = await readCluster(file);
      const { openAgents } = cluster;
      if (openAgents === undefined)
        throw badInput(`${file} is not a DC/OS cluster.`, '  Only DC/OS has agents.');
      const work = async (append: AppendRecord): Promise<void> => {
        const rounds = await earlierRounds(context.home, cluster.name);
        const earlier = await earlierRuns(context.home, cluster.name, rounds);
        if (options.check === undefined) await refuseDuringRun(context, cluster, earlier);
        const interrupts = listenForInterrupts(context.warn);
        try {
          await withTransport(cluster, async (transport) => {
            const agents = await openAgents(transport, earlier, interrupts.signal);
            if ('remedy' in agents) throw notReadyError(agents);
            if (options.export !== undefined) return exportTo(context, options.export, agents);
            const round = journalledRound(rounds, roundStart(agents, earlier), append);
            host.end(
              await finish({ context, file, cluster: cluster.name, agents, round, interrupts }, options),
            );
          });
        } finally {
          interrupts.release();
        }
      };
      const isReadOnly = options.check !== undefined || options.export !== undefined;
      await (isReadOnly ? work(refuseRecord) : withAgentsJournal(context.home, cluster.name, work));
    });
}

function roundStart({ package: name, untouched }: ClusterAgents, { known, left }: EarlierRuns): RoundStart {
  return { package: name, version, now: Date.now(), remembered: [...known, ...left], untouched };
}

function refuseRecord(): never {
  invariant(false, '--check and --export write no journal');
}

/** A run that has stopped can wait for this command. The script itself keeps two updates of one agent apart. */
async function refuseDuringRun(
  context: CommandContext,
  { reach, ensemble }: LiveCluster,
  { masters }: EarlierRuns,
): Promise<void> {
  const members = [...new Set([...masters, ...addressesIn(ensemble)])];
  const holder = await zookeeperLock(reach, members).holder(deadline(3000));
  if (holder.kind === 'held' && holder.connected)
    throw new CommandError(exitStatus.locked, drivenLines(holder.by, context.palette));
  if (holder.kind === 'unknown') context.warn(`It is not known whether a run is active: ${holder.reason}`);
}

function notReadyError({ host, seen, remedy }: HostFault): CommandError {
  return new CommandError(exitStatus.notAsExpected, [
    `${host}: ${seen}`,
    `  ${remedy}`,
    'Nothing was changed.',
  ]);
}

function linesOf(agents: AgentsLeft): readonly string[] {
  return agents.map(({ agent, seen }) => `  ${agent}: ${seen}`);
}

async function exportTo(context: CommandContext, folder: string, agents: ClusterAgents): Promise<void> {
  const { script, addresses, down, notes } = agents;
  if (typeof script !== 'string') throw notReadyError(script);
  const [scriptFile, hostsFile] = [join(folder, 'update-agent.sh'), join(folder, 'hosts')];
  try {
    await mkdir(folder, { recursive: true });
    await writeFile(scriptFile, script, { mode: 0o755 });
    await writeFile(hostsFile, addresses.map((address) => `${address}\n`).join(''));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw badInput(`--export: can't write to ${folder}: ${reason}`, '  Name a folder that you can write to.');
  }
  context.say(
    `Wrote ${scriptFile}, and ${hostsFile} with ${countWords(addresses.length, 'agent')}.`,
    ...notes,
  );
  if (down.length > 0) context.warn(`${down.length} of them down:`, ...linesOf(down));
  context.say('Run the script as root on each host. `succession agents --check` then shows the outcome.');
}

/** Looks at all agents, lists those that are not done, and updates them. */
async function finish(call: Call, options: AgentsOptions): Promise<ExitStatus> {
  const { context, cluster, agents, round, interrupts } = call;
  const { addresses, script } = agents;
  const work = workContext(call);
  const looks: AgentResult[] = [];
  await agents.look(work, async (result) => void looks.push(result));
  const open = looks.filter(({ result }) => result !== 'done');
  const silent = open.filter(({ isReached }) => !isReached);
  const asFound = {
    left: [...open.map(({ agent, seen }) => ({ agent, seen })), ...agents.untouched],
    total: addresses.length + agents.untouched.length,
  };
  if (options.check !== undefined || interrupts.signal.aborted)
    return report(call, asFound, exitStatus.notAsExpected);
  round.looked(looks);
  if (silent.length === open.length && !round.isContinued) {
    await round.log.listed(addresses, agents.down);
    await round.reported('done');
    return report(call, asFound, exitStatus.notAsExpected);
  }
  if (typeof script !== 'string') throw notReadyError(script);
  if (agents.down.length > 0) context.warn('Down in Mesos:', ...linesOf(agents.down));
  if (silent.length > 0) context.warn('Unreachable:', ...linesOf(silent));
  const verb = round.isContinued ? 'Continue the last round, and update' : 'Update';
  const question = `${verb} ${open.length - silent.length} of ${countWords(addresses.length, 'agent')} of ${cluster}`;
  if (options.yes === undefined) await confirm(context, question);
  else context.say(`${question}.`);
  const end = await agents.update(work);
  if (end.outcome.kind !== 'done') context.warn(`Stopped: ${end.outcome.reason}`, `  ${end.outcome.remedy}`);
  const status = report(call, end, exitStatus.stopped);
  await round.reported(end.outcome.kind);
  return status;
}

async function confirm({ terminal }: CommandContext, question: string): Promise<void> {
  if (!terminal.asks) throw badInput(`${question}? There is no terminal to ask.`, '  Add --yes.');
  await requireYes(terminal, question);
}

/** Prints the result. `ifLeft`: the exit status if an agent is not done. */
function report(
  { context, file, cluster, agents: { package: name, masters, notes } }: Call,
  { left, total }: Omit<RoundEnd, 'outcome'>,
  ifLeft: ExitStatus,
): ExitStatus {
  const about = { cluster, package: name, masters, total, left, notes };
  const value: AgentsReport = { schema: 'succession.agents/1', ...about };
  printResult(context, value, viewsOf(agentsDocument(value, agentsCommandLine(file))));
  return left.length === 0 ? exitStatus.done : ifLeft;
}

function workContext({ context: { terminal, say }, file, round, interrupts }: Call): AgentsContext {
  let saidAt = performance.now();
  return {
    id: round.id,
    clusterFile: file,
    elapsedMs: () => performance.now(),
    sleep: pause,
    progress: (progress) => {
      if (performance.now() - saidAt < heartbeatMs) return;
      saidAt = performance.now();
      say(taskProgressText(progress, terminal.now()));
    },
    agentLog: {
      ...round.log,
      ended: async (end) => {
        await round.log.ended(end);
        say(`${end.agent} ${end.result}${end.seen === '' ? '' : `: ${end.seen}`}`);
      },
      isPausing: interrupts.pauseRequested,
    },
  };
}
