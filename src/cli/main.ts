// The entry of the command line: arguments in, exit status out.

import { CommanderError } from 'commander';
import { plainPalette } from '../output/text/palette.js';
import '../platforms/registry.js';
import { joinLines } from '../model/visible.js';
import { CommandError, exitStatus, exitStatusOf } from './exit-status.js';
import { buildProgram } from './program.js';
import { processTerminal, type Terminal } from './terminal/terminal.js';

export { processTerminal };

/**
 * Runs one command and returns its exit status. Never throws.
 *
 * @param argv the arguments after the program's name
 */
export async function main(argv: readonly string[], terminal: Terminal = processTerminal()): Promise<number> {
  let status: number = exitStatus.done;
  try {
    const program = await buildProgram(terminal, (value) => void (status = value), argv);
    await program.parseAsync(argv, { from: 'user' });
    return status;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitStatus.done : exitStatus.badInput;
    const failure = error instanceof CommandError ? error : await explain(error);
    terminal.err(`${joinLines(failure.lines)}\n`);
    return failure.status;
  }
}

async function explain(error: unknown): Promise<CommandError> {
  const { problemLines, problemOf } = await import('../operations/explain-problem.js');
  const problem = problemOf(error);
  if (problem !== null) return new CommandError(exitStatusOf(problem), problemLines(problem, plainPalette));
  return new CommandError(exitStatus.internal, [
    ...(error instanceof Error ? (error.stack ?? error.message) : String(error)).split('\n'),
    'This is a bug in succession. `succession resume` checks the cluster before it continues a run.',
  ]);
}
