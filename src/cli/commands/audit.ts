import type { Command } from 'commander';
import { auditAddresses } from '../../operations/audit.js';
import { auditDocument, isClean } from '../../output/status/audit.js';
import { exitStatus } from '../exit-status.js';
import { repeatable } from '../options/change-options.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

export function auditCommand(program: Program): Command {
  return new EnvironmentCommand('audit')
    .description('Find hard-coded addresses of DC/OS masters in host files, Marathon, DNS and genconf.')
    .addOption(clusterOption())
    .addOption(repeatable('--for <address>', 'master to search for; default: all masters'))
    .example('Check before you replace a master', 'succession audit --cluster succession.yaml --for 10.0.0.2')
    .example('Write a list for a ticket', 'succession audit --cluster succession.yaml -o markdown')
    .note('Exit status: 0 nothing found; 5 addresses found, or a place could not be searched.')
    .action(async (options: { cluster?: string; for: readonly string[] }, command: Command) => {
      const context = program.context(command);
      const request = { cluster: options.cluster, masters: options.for };
      const { audit } = unlessFailed(context, await auditAddresses(request, terminalOperator(context)));
      printResult(context, audit, viewsOf(auditDocument(audit)));
      if (!isClean(audit)) program.end(exitStatus.notAsExpected);
    });
}
