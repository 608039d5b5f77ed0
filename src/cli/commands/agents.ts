import { type Command, Option } from 'commander';
import { spell } from '../../engine/contract/next-command.js';
import type { TaskAnswer, TaskQuestion } from '../../engine/contract/task-question.js';
import { capital, countWords } from '../../model/wording.js';
import { type RoundReview, workOnAgents } from '../../operations/agents.js';
import { badInput } from '../../operations/problem.js';
import { taskProgressText } from '../../output/live/task-progress-text.js';
import { agentsDocument } from '../../output/status/agents.js';
import { exitStatus } from '../exit-status.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { taskLossOption } from '../options/run-options.js';
import { answersYes, declinedError } from '../run/consent.js';
import { operatorInterrupts } from '../run/interrupts.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';

interface AgentsOptions {
  readonly cluster?: string;
  readonly check?: true;
  readonly export?: string;
  readonly yes?: true;
  readonly allowTaskLoss?: true;
}

/** In ms, between two lines of progress. */
const heartbeatMs = 5_000;

export function agentsCommand(program: Program): Command {
  return new EnvironmentCommand('agents')
    .description('Give the configuration of the DC/OS masters to each agent that does not have it.')
    .addOption(clusterOption())
    .option('--check', 'list the agents that are not done, and change nothing')
    .addOption(
      new Option('--export <folder>', 'write the script and the host list for Ansible or clush').conflicts(
        'check',
      ),
    )
    .option('-y, --yes', 'do not ask before the first change; does not include ending tasks')
    .addOption(taskLossOption())
    .example('Finish agents that were down during a run', 'succession agents --cluster succession.yaml')
    .example(
      'Update them with your own program',
      'succession agents --cluster succession.yaml --export agents',
    )
    .note(
      'Exit status: 0 all agents are done; 4 some are left; 5 some are left, and nothing was changed; 6 a run or another call is active.',
    )
    .action(async (options: AgentsOptions, command: Command) => {
      const context = program.context(command);
      const { kind } = unlessFailed(context, await work(context, options));
      if (kind === 'declined') throw declinedError();
      if (kind === 'left') program.end(exitStatus.stopped);
      if (kind === 'left-unchanged') program.end(exitStatus.notAsExpected);
    });
}

async function work(context: CommandContext, options: AgentsOptions): ReturnType<typeof workOnAgents> {
  const { name, onEvent: printEvent } = terminalOperator(context);
  const interrupts = operatorInterrupts();
  let saidAt = 0;
  let hasQuit = false;
  const confirmTaskLoss = async ({ question, about }: TaskQuestion): Promise<TaskAnswer> => {
    if (!context.terminal.canPrompt) return { kind: 'unanswered' };
    context.warn(...about);
    // Ctrl-C at the question ends the round: agents can have been changed already.
    const isYes = await answersYes(context.terminal, capital(question.replace(/\?$/, ''))).catch(() => null);
    hasQuit = isYes === null;
    return isYes === null
      ? { kind: 'unanswered' }
      : { kind: isYes ? 'approved' : 'declined', by: context.by };
  };
  try {
    return await workOnAgents(
      {
        home: context.home,
        signal: interrupts.signal,
        cluster: options.cluster,
        allowTaskLoss: options.allowTaskLoss,
        work:
          options.export === undefined
            ? { kind: options.check ? 'check' : 'update' }
            : { kind: 'export', folder: options.export },
      },
      {
        name,
        isPauseRequested: () => hasQuit || interrupts.pauseRequested(),
        confirmTaskLoss,
        beforeRound: () => {
          saidAt = performance.now();
          interrupts.listen(context.warn);
        },
        confirmRound: (review) => confirm(context, review, options),
        showReport: (report, file) =>
          printResult(context, report, viewsOf(agentsDocument(report, spell({ kind: 'agents' }, file)))),
        onEvent: (event): void => {
          if (event.kind !== 'task') return void printEvent(event);
          if (performance.now() - saidAt < heartbeatMs) return;
          saidAt = performance.now();
          context.say(taskProgressText(event.progress, context.terminal.now()));
        },
      },
    );
  } finally {
    interrupts.release();
  }
}

async function confirm(
  { terminal, say }: CommandContext,
  { cluster, isContinued, updated, total }: RoundReview,
  { yes }: AgentsOptions,
): Promise<boolean> {
  const verb = isContinued ? 'Continue the last round, and update' : 'Update';
  const question = `${verb} ${updated} of ${countWords(total, 'agent')} of ${cluster}`;
  if (yes) {
    say(`${question}.`);
    return true;
  }
  if (!terminal.canPrompt) throw badInput(`${question}? There is no terminal to ask.`, '  Add --yes.');
  return answersYes(terminal, question);
}
