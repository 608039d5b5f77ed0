import { Argument, type Command } from 'commander';
import { currentFailureCode } from '../../compat/stored/journal.js';
import { failureCodes } from '../../engine/contract/failure.js';
import { badInput } from '../../operations/problem.js';
import { explanationDocument, explanationOf } from '../../output/status/failure-pages.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { didYouMean } from '../../operations/suggestions.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { Program } from '../terminal/terminal.js';

/** `succession explain`: the meaning of a failure code. */
export function explainCommand(program: Program): Command {
  const argument = new Argument('<code>', 'failure code');
  // For help and completion. `choices()` would print a worse message.
  argument.argChoices = [...failureCodes];
  return new EnvironmentCommand('explain')
    .description('Explain a failure code: its meaning, who must act, and what to do.')
    .addArgument(argument)
    .example('Explain why a run stopped', 'succession explain gate-limit')
    .action((text: string, _options: object, command: Command) => {
      const code = failureCodes.find((known) => known === currentFailureCode(text));
      if (code === undefined)
        throw badInput(
          `There is no failure code '${text}'.${didYouMean(text, failureCodes)}`,
          `  The codes are: ${failureCodes.join(', ')}.`,
        );
      printResult(program.context(command), explanationOf(code), viewsOf(explanationDocument(code)));
    });
}
