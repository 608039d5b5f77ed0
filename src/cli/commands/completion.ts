import { Argument, type Command } from 'commander';
import { listRuns } from '../../engine/journal/run-folder.js';
import { offersFor } from '../completion/offers.js';
import { shells } from '../completion/shells.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import type { Program } from '../terminal/terminal.js';

export function completionCommand(program: Program): Command {
  return new EnvironmentCommand('completion')
    .description('Print a completion script for your shell. It completes commands, options, runs and files.')
    .addArgument(new Argument('<shell>', 'your shell').choices(Object.keys(shells)))
    .example('bash: in ~/.bashrc', 'source <(succession completion bash)')
    .example('zsh: in ~/.zshrc, after compinit', 'source <(succession completion zsh)')
    .example('fish: in ~/.config/fish/config.fish', 'succession completion fish | source')
    .action((shell: keyof typeof shells, _options: object, command: Command) => {
      program.context(command).terminal.out(shells[shell]);
    });
}

/** `succession complete`, which these scripts call. */
export function completeCommand(program: Program): Command {
  return new EnvironmentCommand('complete')
    .argument('[words...]', 'the command line after `succession`; the last word is being typed')
    .action(async (words: readonly string[], _options: object, command: Command) => {
      const { terminal, home } = program.context(command);
      const offers = await offersFor(command.parent ?? command, words, (given) => listRuns(given ?? home));
      terminal.out(offers.map((line) => `${line}\n`).join(''));
    });
}
