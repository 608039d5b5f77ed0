// `succession resume` and `succession rollback`: continue an unfinished run, or undo its current stage.

import type { Command } from 'commander';
import type { Confirmation, Review } from '../../operations/operator.js';
import { resume, rollback } from '../../operations/resume.js';
import type { FurtherChoices } from '../../operations/run/run-choices.js';
import { repeatable } from '../options/change-options.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import {
  clientsReadyOption,
  ignoreOption,
  taskLossOption,
  withNotifyOptions,
  giveUpDiskOption,
} from '../options/run-options.js';
import { confirmedCommand } from '../plan/next-command.js';
import { type ConsentOptions, declinedError, promptForConsent } from '../run/consent.js';
import { printOutcome } from '../run/print-outcome.js';
import { runOperator } from '../run/run-operator.js';
import { unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

interface ContinueOptions extends FurtherChoices, ConsentOptions {
  readonly down: readonly string[];
  readonly gone: readonly string[];
  readonly force?: true;
}

export function resumeCommand(program: Program): Command {
  return continuing(program, 'resume', resume)
    .description('Check the cluster, and continue a run that was paused, stopped or killed.')
    .example('Continue the newest run', 'succession resume')
    .example('Continue without the rest of the soak', 'succession resume --soak 0')
    .example(
      'Continue a named run without a lost machine',
      'succession resume 20261123-063144-9f3a --gone zk4',
    );
}

export function rollbackCommand(program: Program): Command {
  return continuing(program, 'rollback', rollback)
    .description('Undo the current stage of a run: outgoing members return, new members leave.')
    .example('Return to the ensemble before the stage', 'succession rollback');
}

function continuing(program: Program, name: string, operation: typeof resume): EnvironmentCommand {
  return withNotifyOptions(new EnvironmentCommand(name))
    .argument('[run]', 'name of a run; default: the newest unfinished one')
    .addOption(repeatable('--down <A>', 'stop and give up this broken member'))
    .addOption(repeatable('--gone <A>', 'give up a member that is off for good'))
    .option('-y, --yes', 'accept --down without a question')
    .option('--confirm <name>', 'name of the cluster, to accept --gone and outages')
    .addOption(ignoreOption())
    .option('--soak <duration>', 'new length of the soak, including the time already watched; 0 ends it')
    .addOption(taskLossOption())
    .addOption(clientsReadyOption())
    .addOption(giveUpDiskOption())
    .addOption(detailsOption())
    .option(
      '--force',
      'continue while no quorum serves, in a copy of the state folder; make sure that no other process drives the run',
    )
    .action(async (run: string | undefined, options: ContinueOptions, command: Command) => {
      const context = program.context(command);
      const { operator, signal } = runOperator(context);
      const { force, ignore, soak, allowTaskLoss, clientsReady, notifyCommand, notifyUrl } = options;
      const choices = { ignore, soak, allowTaskLoss, clientsReady, notifyCommand, notifyUrl };
      const request = {
        home: context.home,
        signal,
        run,
        force,
        down: options.down,
        gone: options.gone,
        giveUpDisk: options.giveUpDisk,
        ...choices,
      };
      const confirm = (review: Review): Promise<Confirmation> => {
        context.warn(...review.notes);
        return promptForConsent(
          context.terminal,
          review,
          options,
          confirmedCommand(command, review.cluster),
          name,
        );
      };
      const outcome = unlessFailed(context, await operation(request, { ...operator, confirm }));
      if (outcome.kind === 'declined') throw declinedError();
      program.end(await printOutcome(context, outcome));
    });
}
