import { type Command, Option } from 'commander';
import type { OfferedCommand } from '../../engine/contract/next-command.js';
import type { AnnotatedPlan, Confirmation, Review } from '../../operations/operator.js';
import { recover } from '../../operations/recover.js';
import type { NotifyOptions } from '../../operations/run/run-choices.js';
import { invariant } from '../../model/invariant.js';
import { recoveryDocument } from '../../output/recovery/recovery-document.js';
import type { Document } from '../../output/text/document.js';
import { documentText } from '../../output/text/document-text.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { repeatable } from '../options/change-options.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { withNotifyOptions } from '../options/run-options.js';
import { confirmedCommand } from '../plan/next-command.js';
import { declinedError, promptForConsent } from '../run/consent.js';
import { interruptsHint } from '../run/interrupts.js';
import { printOutcome } from '../run/print-outcome.js';
import { runOperator } from '../run/run-operator.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

interface RecoverCommandOptions extends NotifyOptions {
  readonly cluster?: string;
  readonly gone: readonly string[];
  readonly replace: readonly string[];
  readonly fromDisk?: string;
  readonly fromBackup?: string;
  readonly fromFolder?: string;
  readonly fromFile?: string;
  readonly before?: string;
  readonly beforeDelete?: string;
  readonly sessions?: 'end' | 'keep';
  readonly takeOver: readonly string[];
  readonly allowDamagedSource?: true;
  readonly ignoreLogs?: true;
  readonly ignore?: 'operator';
  readonly dryRun?: true;
  readonly confirm?: string;
}

export function recoverCommand(program: Program): Command {
  const command = new EnvironmentCommand('recover')
    .description(
      'Bring back an ensemble that has lost its quorum, restore a backup, or go back to a point in time. All servers stop, get the same data, and start again. Writes can be lost: the command first shows which transaction is the last one.',
    )
    .addOption(clusterOption())
    .addOption(detailsOption())
    .addOption(
      repeatable(
        '--gone <A>',
        'host that is lost and stays off; without --replace it leaves the server list',
      ),
    )
    .addOption(repeatable('--replace <OLD=NEW>', 'give the server id of a gone host to a new host'))
    .option('--from-disk <A>', 'use the data of this host; default: the intact disk with the newest data')
    .option('--from-backup <run>', 'use this kept disk or backup; with --from-disk, that on this host')
    .option('--from-folder <path>', 'use the snapshots and logs in this folder of this machine')
    .option('--from-file <file>', 'use this archive of `succession backup` or tar, or this snapshot')
    .option(
      '--before <time|zxid>',
      'use only the transactions before it, such as 5m or 14:05; default time zone: that of this machine',
    )
    .option(
      '--before-delete <znode>',
      'use only the transactions before the deletion of the missing znodes in this subtree',
    )
    .addOption(
      new Option(
        '--sessions <what>',
        'end or keep the sessions of clients; default: end them if the data go back in time',
      ).choices(['end', 'keep']),
    )
    .addOption(repeatable('--take-over <run>', 'replace an unfinished recovery that another machine began'))
    .option(
      '--allow-damaged-source',
      'accept a source that lacks transactions; --confirm does not include this',
    )
    .option(
      '--ignore-logs',
      'go on although the log of a stopped server names a cause that would keep it down',
    )
    .addOption(
      new Option(
        '--ignore <check>',
        'go on although the operator of a StatefulSet is not seen to be paused',
      ).choices(['operator']),
    )
    .option('--dry-run', 'show the disks and the plan, and change nothing')
    .option('--confirm <name>', 'name of the cluster, to accept the outage and the loss of writes')
    .common(
      '--cluster',
      '--gone',
      '--replace',
      '--from-disk',
      '--from-backup',
      '--from-folder',
      '--from-file',
      '--before',
      '--before-delete',
      '--dry-run',
      '--confirm',
    )
    .example(
      'Two of three hosts are lost for good',
      'succession recover --gone zk1 --gone zk2 --replace zk1=zk4 --replace zk2=zk5',
    )
    .example('All hosts answer, but two have lost their disks', 'succession recover')
    .example('Restore an archive', 'succession recover --from-file zk.tar.gz')
    .example('Undo the deletion of a subtree', 'succession recover --before-delete /jobs --dry-run')
    .note(`${interruptsHint} \`succession resume\` continues it.`)
    .action(async (options: RecoverCommandOptions, self: Command) => {
      const context = program.context(self);
      const { terminal, palette } = context;
      const { operator, signal } = runOperator(context);
      const confirm = async (review: Review): Promise<Confirmation> => {
        // With `--output json`, standard error has one JSON value in each line.
        const isShown =
          terminal.canPrompt ||
          options.confirm === undefined ||
          (context.output !== 'json' && !context.quiet);
        if (isShown)
          terminal.err(`${documentText(documentOf(review, null), palette, terminal.size().columns)}\n`);
        return promptForConsent(
          terminal,
          review,
          options,
          confirmedCommand(self, review.cluster, review.plan),
        );
      };
      const { cluster, gone, replace, takeOver, sessions, dryRun, notifyCommand, notifyUrl } = options;
      const {
        fromDisk,
        fromBackup,
        fromFolder,
        fromFile,
        before,
        beforeDelete,
        allowDamagedSource,
        ignoreLogs,
      } = options;
      const source = { fromDisk, fromBackup, fromFolder, fromFile, before, beforeDelete, allowDamagedSource };
      const wanted = { cluster, gone, replace, takeOver, sessions, ignoreLogs, dryRun, ...source };
      const ignore = options.ignore === undefined ? [] : [options.ignore];
      const request = { ...wanted, ignore, notifyCommand, notifyUrl, home: context.home, signal };
      const outcome = unlessFailed(context, await recover(request, { ...operator, confirm }));
      if (outcome.kind === 'declined') throw declinedError();
      if ('run' in outcome) return program.end(await printOutcome(context, outcome));
      const name = outcome.plan.cluster ?? '';
      const next =
        options.confirm === undefined
          ? { purpose: 'Run it', command: confirmedCommand(self, name, outcome.plan) }
          : null;
      printResult(context, outcome.plan, viewsOf(documentOf(outcome, next)));
    });
  return withNotifyOptions(command);
}

function documentOf({ plan, notes }: AnnotatedPlan, next: OfferedCommand | null): Document {
  const recovery = recoveryOf(plan);
  invariant(recovery !== null, '`recover` plans a recovery');
  return recoveryDocument(plan, recovery, { notes, next, now: Date.now() });
}
