import { Argument, type Command } from 'commander';
import { currentFailureCode } from '../../migrations/journal.js';
import { badInput } from '../../operations/problem.js';
import {
  allExplanations,
  codesDocument,
  explainedCodes,
  explanationDocument,
  explanationOf,
} from '../../output/status/failure-pages.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { didYouMean } from '../../operations/suggestions.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { Program } from '../terminal/terminal.js';

export function explainCommand(program: Program): Command {
  const argument = new Argument('[code]', 'code of a failure or of a check');
  // For help and completion. `choices()` would print a worse message.
  argument.argChoices = [...explainedCodes];
  return new EnvironmentCommand('explain')
    .description('Explain the code of a failure or of a check: its meaning, who must act, and what to do.')
    .addArgument(argument)
    .example('List all codes', 'succession explain')
    .example('Explain why a run stopped', 'succession explain gate-limit')
    .action((text: string | undefined, _options: object, command: Command) => {
      const context = program.context(command);
      if (text === undefined) return printResult(context, allExplanations(), viewsOf(codesDocument()));
      const code = explainedCodes.find((known) => known === currentFailureCode(text));
      if (code === undefined)
        throw badInput(
          `There is no failure code '${text}'.${didYouMean(text, explainedCodes)}`,
          '  The findings of `plan` are explained in `succession help findings`.',
          '  `succession explain` lists the codes, and `succession help WORDS` searches the manual.',
        );
      return printResult(context, explanationOf(code), viewsOf(explanationDocument(code)));
    });
}
