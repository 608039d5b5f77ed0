import { leaveLogin } from './leave-login.js';
import { runRemote } from './run-program.js';
import { shellScript } from './shell-file.js';
import type { Transport } from './transport.js';

/** All accounts can read the arguments of a process, but not its environment. */
const script = shellScript(
  'succession_text=$succession_command; unset succession_command',
  leaveLogin,
  'eval "$succession_text"',
);

/** Runs the commands for every host on this machine: for labs, and for ensembles on one machine. */
export function localTransport(): Transport {
  return {
    run: (_host, command, options) =>
      runRemote({
        ...options,
        program: '/bin/sh',
        args: ['-c', script],
        environment: { ...process.env, succession_command: command },
      }),
    close: () => Promise.resolve(),
  };
}
