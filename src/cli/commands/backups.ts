import type { Command } from 'commander';
import { spell } from '../../engine/contract/next-command.js';
import { shellWord } from '../../model/shell-word.js';
import { formatList } from '../../model/wording.js';
import { deleteBackup, type DeletionReview } from '../../operations/delete-backup.js';
import { listBackups } from '../../operations/list-backups.js';
import { badInput } from '../../operations/problem.js';
import { backupBlocks, backupListDocument } from '../../output/recovery/backup-list.js';
import { documentText } from '../../output/text/document-text.js';
import { dataSizeWords } from '../../planner/recovery/recovery-wording.js';
import { CommandError, exitStatus } from '../exit-status.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { answersYes, type ConsentOptions } from '../run/consent.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';
import { untilSignal } from '../terminal/until-signal.js';

interface BackupsOptions extends ConsentOptions {
  readonly cluster?: string;
  readonly on?: string;
}

function withScope(command: EnvironmentCommand): EnvironmentCommand {
  return command
    .addOption(clusterOption())
    .option('--on <A>', 'only this host, which can be a former member');
}

export function backupsCommand(program: Program): Command {
  return withScope(new EnvironmentCommand('backups'))
    .description(
      'List the backups and kept disks that runs have left on the hosts and pods, and whether the ensemble has all their writes. It needs no quorum.',
    )
    .addOption(detailsOption())
    .example('List them', 'succession backups')
    .example('Free the space of one', 'succession backups delete 20261123-063144-9f3a')
    .note('Exit status 5: a host was not read, and can have further copies.')
    .addCommand(deleteCommand(program))
    .allowExcessArguments()
    .action(async ({ cluster, on }: BackupsOptions, command: Command) => {
      if (command.args.length > 0)
        throw badInput(
          '`succession backups` lists all copies, and takes no name.',
          `  To delete one: ${spell({ kind: 'delete-backup', name: 'NAME' }, cluster)}`,
        );
      const context = program.context(command);
      const { home, terminal, details: hasDetails } = context;
      const { list } = unlessFailed(
        context,
        await untilSignal((signal) => listBackups({ home, cluster, on, signal }, terminalOperator(context))),
      );
      const document = backupListDocument(list, { now: terminal.now(), hasDetails }, { cluster, on });
      printResult(context, list, viewsOf(document));
      if (list.unread.length > 0) program.end(exitStatus.notAsExpected);
    });
}

function deleteCommand(program: Program): Command {
  return withScope(new EnvironmentCommand('delete'))
    .description('Delete a backup or a kept disk on each member that has it. It first compares it, and asks.')
    .argument('<name>', 'its name in the list of `succession backups`')
    .option('-y, --yes', 'delete without the question, if the ensemble has all its writes')
    .option('--confirm <name>', 'name of the cluster, to accept the loss of writes that only this copy has')
    .example('Delete a backup on all hosts', 'succession backups delete 20261123-063144-9f3a')
    .example('Delete a kept disk on one host', 'succession backups delete disk-3086479 --on zk2')
    .action(async (name: string, _: unknown, command: Command) => {
      const context = program.context(command);
      // Commander gives an option that both commands have to `backups`.
      const options = command.optsWithGlobals<BackupsOptions>();
      const request = { home: context.home, name, cluster: options.cluster, on: options.on };
      const ask = (review: DeletionReview): Promise<boolean> => consents(context, name, review, options);
      const end = unlessFailed(
        context,
        await untilSignal((signal) => deleteBackup({ ...request, signal }, terminalOperator(context), ask)),
      );
      if (end.kind === 'declined') throw new CommandError(exitStatus.stopped, ['Nothing was deleted.']);
      const cleared = end.hosts.filter(({ fault }) => fault === null);
      for (const { host, freedBytes } of cleared)
        context.say(`Deleted ${name} on ${host}: ${dataSizeWords(freedBytes)} freed.`);
      const faults = [
        ...end.hosts.flatMap(({ host, fault }) => (fault === null ? [] : [`  ${host}: ${fault}`])),
        ...end.unread.map(({ host, reason }) => `  ${host} was not read: ${reason}`),
      ];
      if (faults.length > 0)
        throw new CommandError(exitStatus.stopped, [
          `${name} ${cleared.length === 0 ? '' : `is deleted on ${formatList(cleared.map(({ host }) => host))}, but `}can still be on these hosts:`,
          ...faults,
          `  To see what is left: ${spell({ kind: 'backups' }, options.cluster)}`,
        ]);
    });
}

/** Throws when a question can't be asked, or a wrong name is typed. */
async function consents(
  { terminal, palette, output, quiet }: CommandContext,
  name: string,
  { list, risks }: DeletionReview,
  { yes, confirm, cluster: file, on }: BackupsOptions,
): Promise<boolean> {
  const hasConsent = confirm !== undefined || (yes === true && risks.length === 0);
  if (!hasConsent || (output !== 'json' && !quiet)) {
    const blocks = backupBlocks(list, { now: terminal.now(), hasDetails: true });
    terminal.err(`${documentText({ blocks, sections: [] }, palette, terminal.size().columns)}\n`);
  }
  const line = spell(
    { kind: 'delete-backup', name, ...(on !== undefined && { host: list.hosts[0] ?? on }) },
    file,
  );
  if (!hasConsent && !terminal.canPrompt)
    throw risks.length === 0
      ? badInput('The command asks before it deletes, but there is no terminal.', `  ${line} --yes`)
      : badInput(
          ...risks,
          '  Nothing was deleted. To accept that, name the cluster. --yes does not include this.',
          `  ${line} --confirm ${shellWord(list.cluster)}`,
        );
  if (confirm === undefined && risks.length === 0)
    return (
      hasConsent ||
      answersYes(terminal, `Delete ${name} on ${formatList(list.backups.map(({ host }) => host))}`)
    );
  const typed =
    confirm ?? (await terminal.prompt(`${risks.join('\n')}\nTo delete it, type the name of the cluster: `));
  if (typed.trim() !== list.cluster)
    throw badInput(
      `'${typed.trim()}' is not the name of the cluster, which is ${list.cluster}. Nothing was deleted.`,
    );
  return true;
}
