import type { Command } from 'commander';
import { chooseRun } from '../../operations/history/choose-run.js';
import { readRun, reportOfRun } from '../../operations/history/run-report.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { printReport } from '../run/print-report.js';
import type { Program } from '../terminal/terminal.js';

export function showCommand(program: Program): Command {
  return new EnvironmentCommand('show')
    .description('Show the report of a run: result, hosts, and what to do.')
    .argument('[run]', 'name of the run; default: the newest run')
    .addOption(detailsOption())
    .example('Show the newest run', 'succession show')
    .example('Write a report for a ticket', 'succession show 20261123-063144-9f3a -o markdown')
    .action(async (run: string | undefined, _options: object, command: Command) => {
      const context = program.context(command);
      const folder = await chooseRun(context, run);
      printReport(context, await reportOfRun(folder, await readRun(folder)));
    });
}
