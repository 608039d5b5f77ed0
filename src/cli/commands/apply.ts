import { type Command, Option } from 'commander';
import { type ApprovalScope, approvalScopes } from '../../engine/contract/approvals.js';
import { apply } from '../../operations/apply.js';
import type { Confirmation, Review } from '../../operations/operator.js';
import type { NotifyOptions } from '../../operations/run/run-choices.js';
import { exitStatus } from '../exit-status.js';
import {
  changeFieldsOf,
  type ChangeOptions,
  commonChangeOptions,
  typesChange,
  withEditOptions,
} from '../options/change-options.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption, inputOf } from '../options/file-options.js';
import {
  clientsReadyOption,
  ignoreOption,
  soakOption,
  taskLossOption,
  withNotifyOptions,
  giveUpDiskOption,
} from '../options/run-options.js';
import { commandAfterPlan, confirmedCommand, variantsOfApply, withVariants } from '../plan/next-command.js';
import { printPlan, showPlan } from '../plan/print-plan.js';
import { type ConsentOptions, declinedError, promptForConsent } from '../run/consent.js';
import { interruptsHint } from '../run/interrupts.js';
import { printOutcome } from '../run/print-outcome.js';
import { runOperator } from '../run/run-operator.js';
import { unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

interface ApplyCommandOptions extends Omit<ChangeOptions, 'platform'>, NotifyOptions, ConsentOptions {
  readonly cluster?: string;
  readonly dryRun?: true;
  readonly backup: boolean;
  readonly ignore: readonly string[];
  readonly approve?: ApprovalScope;
  readonly soak?: string;
  readonly allowTaskLoss?: true;
  readonly clientsReady?: true;
  readonly giveUpDisk: readonly string[];
}

export function applyCommand(program: Program): Command {
  const command = withEditOptions(new EnvironmentCommand('apply'))
    .description(
      'Plan a change, show its cost and risks, ask, and run it. The run checks the cluster before and after each step.',
    )
    .argument(
      '[plan]',
      'plan file from `succession plan -o json`, or -; without it, name the change with options',
    )
    .addOption(clusterOption())
    .addOption(detailsOption())
    .option('--dry-run', 'show the plan and change nothing')
    .option('--no-backup', 'do not save data before the run')
    .option('-y, --yes', 'start without a question; does not include outages and other risks')
    .option('--confirm <name>', 'name of the cluster, to accept outages and other risks')
    .addOption(
      new Option('--approve <scope>', 'wait for an approval before each stage or step').choices(
        approvalScopes,
      ),
    )
    .addOption(ignoreOption())
    .addOption(soakOption())
    .addOption(taskLossOption())
    .addOption(clientsReadyOption())
    .addOption(giveUpDiskOption())
    .common(...commonChangeOptions, '--cluster', '--dry-run', '--yes', '--confirm', '--approve')
    .example(
      'Replace a member, with succession.yaml in the current folder',
      'succession apply --replace zk2=zk4',
    )
    .example('Restart all members, one at a time', 'succession apply --restart')
    .example(
      'Upgrade ZooKeeper',
      "succession apply --upgrade-to 3.9.x --while-stopped 'ln -sfn /opt/zookeeper-{version} /opt/zookeeper'",
    )
    .example('Run a reviewed plan', 'succession apply plan.json --cluster succession.yaml')
    .example(
      'Run a plan from a script and notify the team',
      'succession apply plan.json --cluster succession.yaml --yes --notify-command ./notify-team -o json',
    )
    .note(`${interruptsHint} \`succession resume\` continues it.`)
    .action(async (file: string | undefined, options: ApplyCommandOptions, self: Command) => {
      const context = program.context(self);
      const { operator, signal } = runOperator(context);
      const confirm = async (review: Review): Promise<Confirmation> => {
        await showPlan(context, review.plan, review);
        return promptForConsent(context.terminal, review, options, confirmedCommand(self, review.cluster));
      };
      const { cluster, dryRun, backup, ignore, approve, notifyCommand, notifyUrl } = options;
      const request = {
        ...(file === undefined || typesChange(self) ? changeFieldsOf(options) : {}),
        plan: file === undefined ? undefined : await inputOf(file),
        home: context.home,
        signal,
        cluster,
        dryRun,
        backup,
        ignore,
        approve,
        soak: options.soak,
        allowTaskLoss: options.allowTaskLoss,
        clientsReady: options.clientsReady,
        giveUpDisk: options.giveUpDisk,
        askAboutClients: options.yes !== true,
        notifyCommand,
        notifyUrl,
      };
      const outcome = unlessFailed(
        context,
        withVariants(await apply(request, { ...operator, confirm }), self),
      );
      if (outcome.kind === 'declined') throw declinedError();
      if ('run' in outcome) return program.end(await printOutcome(context, outcome));
      const { kind, plan, ...about } = outcome;
      const next = commandAfterPlan(plan, self, true);
      await printPlan(context, plan, { ...about, next, variants: variantsOfApply(about, self) });
      if (kind === 'unreachable') program.end(exitStatus.noSafePlan);
    });
  return withNotifyOptions(command);
}
