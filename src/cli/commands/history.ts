import { setFlagsFromString } from 'node:v8';
import type { Command } from 'commander';
import { history } from '../../operations/history.js';
import { historyDocument } from '../../output/history/history-document.js';
import { EnvironmentCommand, integer } from '../options/environment-command.js';
import { chosenSource, type SourceOptions, withSourceOptions } from '../options/source-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

interface HistoryCommandOptions extends SourceOptions {
  readonly since?: string;
  readonly until?: string;
  readonly limit?: number;
}

const linesInText = 8;

export function historyCommand(program: Program): Command {
  const command = new EnvironmentCommand('history')
    .description(
      'Show who has deleted or changed znodes, and when, from the transaction logs. It only reads, and needs no quorum.',
    )
    .argument('[path]', 'top of the subtree, or one znode; default: /')
    .option('--since <time|zxid>', 'begin with it; default: as far back as the logs reach')
    .option('--until <time|zxid>', 'end before it')
    .option(
      '--limit <n>',
      `most lines in each list; default: ${linesInText}, or 1000 with --details or JSON`,
      integer(1, 100_000),
    )
    .option('--details', 'list the single changes, and more lines');
  return withSourceOptions(command)
    .common('--cluster', '--since', '--until', '--details', '--from-file')
    .example('See what has changed around a failure', 'succession history --since 14:00 --until 14:10')
    .example('See who has deleted a subtree, and how to undo that', 'succession history /brokers/topics')
    .example(
      'List the single changes in an archive',
      'succession history /app --from-file zk.tar.gz --details',
    )
    .note('Times are printed in UTC. A time that you type without a zone is in the zone of this machine.')
    .action(async (path: string | undefined, options: HistoryCommandOptions, self: Command) => {
      // By default, V8 lets the garbage grow to three times what the command holds, and keeps 100 MB for new objects.
      setFlagsFromString('--heap-growing-percent=40 --semi-space-growth-factor=1');
      const context = program.context(self);
      const { details, output, home } = context;
      const { since, until, limit = details || output === 'json' ? undefined : linesInText } = options;
      const request = { ...chosenSource(options), path, since, until, details, limit, home };
      const outcome = unlessFailed(context, await history(request, terminalOperator(context)));
      printResult(context, outcome.history, viewsOf(historyDocument(outcome.history, details)));
    });
}
