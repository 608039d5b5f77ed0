// `succession resume` and `succession rollback`: continue an unfinished run, or undo its current stage.

import type { Command } from 'commander';
import { resumeRun, rollbackRun } from '../../engine/lifecycle/lifecycle.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { ignoreOption, withNotifyOptions } from '../options/run-options.js';
import { continueRun, type ContinueOptions } from '../run/continue-run.js';
import type { CommandHost } from '../terminal/terminal.js';

/** `succession resume`. */
export function resumeCommand(host: CommandHost): Command {
  return continuing(host, 'resume', resumeRun)
    .description('Continue a run that was paused, stopped or killed. The run checks the cluster first.')
    .example('Continue the newest run', 'succession resume')
    .example('Continue another run', 'succession resume 20261123-063144-9f3a');
}

/** `succession rollback`. */
export function rollbackCommand(host: CommandHost): Command {
  return continuing(host, 'rollback', rollbackRun)
    .description('Undo the current stage of a run: outgoing members return, new members leave.')
    .example('Return to the ensemble before the stage', 'succession rollback');
}

function continuing(host: CommandHost, name: string, session: typeof resumeRun): EnvironmentCommand {
  return withNotifyOptions(new EnvironmentCommand(name))
    .argument('[run]', 'name of the run; default: the newest unfinished run')
    .addOption(ignoreOption())
    .addOption(detailsOption())
    .option(
      '--force',
      'continue while no quorum serves, in a copy of the state folder; make sure that no other process drives the run',
    )
    .action(async (run: string | undefined, options: ContinueOptions, command: Command) => {
      host.end(await continueRun(host.context(command), run, session, options));
    });
}
