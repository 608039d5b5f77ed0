import { randomUUID } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import type { HostFault } from '../../engine/failures/host-fault.js';
import { listRuns, readableRun, runFolder } from '../../engine/journal/run-folder.js';
import type { AgentResult, AgentsLeft } from '../../engine/ports/task-data.js';
import { lastSafeEnsemble } from '../../engine/run-state.js';
import { unfinishedAfter } from '../../engine/tasks/run-tasks.js';
import { addressesIn } from '../../model/ensemble.js';
import { countWords } from '../../model/wording.js';
import { taskProgressText } from '../../output/live/task-progress-text.js';
import { agentsDocument, type AgentsReport } from '../../output/status/agents.js';
import {
  agentsCommandLine,
  type AgentsContext,
  type ClusterAgents,
  type EarlierRuns,
  type LiveCluster,
} from '../../platforms/live-cluster.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { deadline, withTransport } from '../cluster/cluster.js';
import { clusterFile, clusterOption } from '../cluster/cluster-file.js';
import { readCluster } from '../cluster/observe-cluster.js';
import { badInput, CommandError, exitStatus, type ExitStatus } from '../exit-status.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { drivenLines } from '../run/finish-run.js';
import { type Interrupts, listenForInterrupts } from '../run/interrupts.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { CommandContext, CommandHost } from '../terminal/terminal.js';

interface AgentsOptions {
  readonly cluster?: string;
  readonly check?: true;
  readonly export?: string;
  readonly yes?: true;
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
      'Exit status: 0 all agents are done; 4 some are left; 5 some are left, and nothing was changed; 6 a run is active.',
    )
    .action(async (options: AgentsOptions, command: Command) => {
      const context = host.context(command);
      const file = clusterFile(context, options.cluster);
      const cluster = await readCluster(file);
      const { openAgents } = cluster;
      if (openAgents === undefined)
        throw badInput(`${file} is not a DC/OS cluster.`, '  Only DC/OS has agents.');
      const earlier = await earlierRuns(context, cluster);
      if (options.check === undefined) await refuseDuringRun(context, cluster, earlier);
      const interrupts = listenForInterrupts(context.warn);
      try {
        await withTransport(cluster, async (transport) => {
          const agents = await openAgents(transport, earlier, interrupts.signal);
          if ('remedy' in agents) throw notReadyError(agents);
          if (options.export !== undefined) return exportTo(context, options.export, agents);
          host.end(await finish(context, { ...options, cluster: file }, cluster.name, agents, interrupts));
        });
      } finally {
        interrupts.release();
      }
    });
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

/** What the journals know. Mesos and its history forget an agent after an hour. */
async function earlierRuns({ home }: CommandContext, { name }: LiveCluster): Promise<EarlierRuns> {
  let earlier: EarlierRuns = { known: [], left: [], masters: [] };
  for (const run of await listRuns(home)) {
    const state = await readableRun(runFolder(home, run));
    if (state?.cluster !== name || state.purpose !== 'apply') continue;
    const masters = state.status === 'finished' ? [] : addressesIn(lastSafeEnsemble(state));
    earlier = { ...unfinishedAfter(earlier, state), masters };
  }
  return earlier;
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

/** Looks at all agents, lists those that are not done, and updates them. The hosts hold the state, so there is no journal. */
async function finish(
  context: CommandContext,
  options: AgentsOptions & { readonly cluster: string },
  cluster: string,
  agents: ClusterAgents,
  interrupts: Interrupts,
): Promise<ExitStatus> {
  const { masters, addresses, notes, script } = agents;
  const results: AgentResult[] = [];
  const work = workContext(context, options.cluster, results, interrupts);
  const report = (left: AgentsLeft, total: number, status: ExitStatus): ExitStatus => {
    const about = { cluster, package: agents.package, masters, total, left, notes };
    const value: AgentsReport = { schema: 'succession.agents/1', ...about };
    printResult(context, value, viewsOf(agentsDocument(value, agentsCommandLine(options.cluster))));
    return left.length === 0 ? exitStatus.done : status;
  };
  const open: AgentResult[] = [];
  await agents.look(work, async (result) => void (result.result === 'done' ? results : open).push(result));
  const left = [...open.map(({ agent, seen }) => ({ agent, seen })), ...agents.untouched];
  const silent = open.filter(({ isReached }) => !isReached);
  if (options.check !== undefined || silent.length === open.length || interrupts.signal.aborted)
    return report(left, addresses.length + agents.untouched.length, exitStatus.notAsExpected);
  if (typeof script !== 'string') throw notReadyError(script);
  if (agents.down.length > 0) context.warn('Down in Mesos:', ...linesOf(agents.down));
  if (silent.length > 0) context.warn('Unreachable:', ...linesOf(silent));
  const question = `Update ${open.length - silent.length} of ${countWords(addresses.length, 'agent')} of ${cluster}`;
  if (options.yes === undefined) {
    if (!context.terminal.asks) throw badInput(`${question}? There is no terminal to ask.`, '  Add --yes.');
    if (!/^y(es)?$/i.test((await context.terminal.ask(`${question}? [y/N] `)).trim()))
      throw new CommandError(exitStatus.stopped, ['Nothing was started.']);
  } else context.say(`${question}.`);
  const end = await agents.update(work);
  if (end.outcome.kind !== 'done') context.warn(`Stopped: ${end.outcome.reason}`, `  ${end.outcome.remedy}`);
  return report(end.left, end.total, exitStatus.stopped);
}

function workContext(
  { terminal, say }: CommandContext,
  file: string,
  results: AgentResult[],
  interrupts: Interrupts,
): AgentsContext {
  let saidAt = performance.now();
  return {
    id: randomUUID(),
    clusterFile: file,
    elapsedMs: () => performance.now(),
    sleep: pause,
    progress: (progress) => {
      if (performance.now() - saidAt < heartbeatMs) return;
      saidAt = performance.now();
      say(taskProgressText(progress, terminal.now()));
    },
    agentLog: {
      results: () => results,
      known: () => [],
      hasStopped: () => false,
      listed: () => Promise.resolve(),
      ended: async ({ agent, result, seen }) => say(`${agent} ${result}${seen === '' ? '' : `: ${seen}`}`),
      isPausing: interrupts.pauseRequested,
    },
  };
}
