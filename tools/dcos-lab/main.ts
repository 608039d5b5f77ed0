// `npm run dcos-lab -- COMMAND`: starts and stops the lab, and injects faults into its hosts.

import { CommanderError } from 'commander';
import { CommandError, exitStatus } from '../../src/cli/exit-status.js';
import { ProblemError } from '../../src/operations/problem.js';
import { labProgram } from './program.js';

try {
  await labProgram().parseAsync();
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : exitStatus.badInput;
  else if (error instanceof CommandError) {
    process.stderr.write(`${error.lines.join('\n')}\n`);
    process.exitCode = error.status;
  } else if (error instanceof ProblemError && error.problem.kind === 'bad-input') {
    process.stderr.write(`${error.problem.lines.join('\n')}\n`);
    process.exitCode = exitStatus.badInput;
  } else throw error;
}
