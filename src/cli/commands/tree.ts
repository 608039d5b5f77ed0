import type { Command } from 'commander';
import { visible } from '../../model/visible.js';
import { badInput } from '../../operations/problem.js';
import { tree } from '../../operations/tree.js';
import { treeDocument } from '../../output/tree/tree-document.js';
import type { TreeSummary } from '../../output/tree/tree-schema.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { chosenSource, type SourceOptions, withSourceOptions } from '../options/source-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';

interface TreeCommandOptions extends SourceOptions {
  readonly before?: string;
  readonly beforeDelete?: string;
  readonly value?: true;
}

export function treeCommand(program: Program): Command {
  const command = new EnvironmentCommand('tree')
    .description(
      'Show what fills the tree of znodes, or one znode, now or at a past moment. It reads snapshots and logs, needs no quorum, and changes nothing.',
    )
    .argument('[path]', 'top of the subtree; default: /')
    .addOption(detailsOption())
    .option('--before <time|zxid>', 'show the state before it')
    .option('--before-delete <znode>', 'show the state before the deletion of this znode')
    .option('--value', 'write the value of PATH to standard output')
    .common('--cluster', '--details', '--before', '--value', '--from-folder', '--from-file')
    .example('Find the largest subtrees', 'succession tree')
    .example('Read a former value', 'succession tree /config/limit --before 14:05 --value')
    .example('Look into an archive, without a cluster', 'succession tree /brokers --from-file zk.tar.gz')
    .note('Exit status: 0 read, also with a warning about damaged files; 5 no such znode or moment.')
    .action(async (path: string | undefined, options: TreeCommandOptions, self: Command) => {
      const context = program.context(self);
      const { before, beforeDelete, value } = options;
      if (value && path === undefined)
        throw badInput(
          '--value needs the path of a znode.',
          '  For example: succession tree /config/limit --value',
        );
      const request = { ...chosenSource(options), path, before, beforeDelete, value, home: context.home };
      const summary = unlessFailed(context, await tree(request, terminalOperator(context))).tree;
      if (value && context.output !== 'json') return printValue(context, summary);
      const hasDetails = context.details || context.output !== 'text';
      printResult(context, summary, viewsOf(treeDocument(summary, hasDetails)));
    });
  return withSourceOptions(command);
}

function printValue({ warn, say }: CommandContext, { znode, warnings }: TreeSummary): void {
  warn(...warnings);
  const bytes = Buffer.from(znode.value ?? '', 'base64');
  if (bytes.length === 0) return say(`The value is ${znode.value === null ? 'null' : 'empty'}.`);
  if (!process.stdout.isTTY) return void process.stdout.write(bytes);
  const text = visible(bytes.toString());
  process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  if (!bytes.equals(Buffer.from(text)))
    say('This value is no plain text. A file or a pipe gets its exact bytes.');
}
