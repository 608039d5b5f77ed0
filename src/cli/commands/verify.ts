import type { Command } from 'commander';
import { verify } from '../../operations/verify.js';
import { verificationDocument } from '../../output/plan/verification-document.js';
import { exitStatus } from '../exit-status.js';
import { detailsOption, EnvironmentCommand, integer } from '../options/environment-command.js';
import { inputOf } from '../options/file-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

export function verifyCommand(program: Program): Command {
  return new EnvironmentCommand('verify')
    .description('Prove that the steps of a plan file are safe, including an edited one.')
    .argument('<plan>', 'plan file from `succession plan -o json`; - for standard input')
    .option('--faults <n>', 'faults that each stage must tolerate; default: as in the plan', integer(0, 7))
    .addOption(detailsOption())
    .example('Verify an edited plan', 'succession verify plan.json')
    .example('Look for failures under two faults', 'succession verify plan.json --faults 2 -o markdown')
    .note('Exit status: 0 safe; 3 unsafe, or not fully proved; 2 no valid plan file.')
    .action(async (file: string, options: { readonly faults?: number }, command: Command) => {
      const context = program.context(command);
      const request = { plan: await inputOf(file), faults: options.faults };
      const outcome = unlessFailed(context, await verify(request, terminalOperator(context)));
      const verification = { ...outcome.verification, plan: file === '-' ? 'standard input' : file };
      const extent = context.output === 'text' && !context.details ? 'short' : 'full';
      printResult(context, verification, viewsOf(verificationDocument(verification, extent)));
      if (outcome.kind !== 'safe') program.end(exitStatus.noSafePlan);
    });
}
