import type { Command } from 'commander';
import { verifyBackup } from '../../operations/verify-backup.js';
import { verify } from '../../operations/verify.js';
import { verificationDocument } from '../../output/plan/verification-document.js';
import { backupVerificationDocument } from '../../output/recovery/backup-verification.js';
import { exitStatus } from '../exit-status.js';
import { detailsOption, EnvironmentCommand, integer } from '../options/environment-command.js';
import { planOrBackup } from '../options/plan-or-backup.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

export function verifyCommand(program: Program): Command {
  return new EnvironmentCommand('verify')
    .description(
      'Prove that the steps of a plan file are safe, including an edited one. Or check that a backup is intact.',
    )
    .argument('<file>', 'plan from `succession plan -o json`, or archive; - for standard input')
    .option('--faults <n>', 'faults that each stage must tolerate; default: as in the plan', integer(0, 7))
    .addOption(detailsOption())
    .example('Verify an edited plan', 'succession verify plan.json')
    .example('Look for failures under two faults', 'succession verify plan.json --faults 2 -o markdown')
    .example('Check a backup, without a cluster', 'succession verify zk.tar.gz')
    .note(
      'Exit status: 0 safe, or intact; 3 unsafe, not fully proved, or not intact; 2 no valid plan, or not read.',
    )
    .action(async (file: string, options: { readonly faults?: number }, command: Command) => {
      const context = program.context(command);
      const given = await planOrBackup(file);
      if (given.kind === 'backup') {
        const { kind, verification } = unlessFailed(
          context,
          await verifyBackup({ file: given.file }, terminalOperator(context)),
        );
        printResult(context, verification, viewsOf(backupVerificationDocument(verification)));
        return program.end(kind === 'whole' ? exitStatus.done : exitStatus.noSafePlan);
      }
      const request = { plan: given.plan, faults: options.faults };
      const outcome = unlessFailed(context, await verify(request, terminalOperator(context)));
      const verification = { ...outcome.verification, plan: file === '-' ? 'standard input' : file };
      const extent = context.output === 'text' && !context.details ? 'short' : 'full';
      printResult(context, verification, viewsOf(verificationDocument(verification, extent)));
      if (outcome.kind !== 'safe') program.end(exitStatus.noSafePlan);
    });
}
