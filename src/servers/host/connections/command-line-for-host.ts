// A command for a host, as one line that the operator pastes into the shell of this machine. Pure.

import type { HostAccess } from '../../../cluster-file/cluster-keys.js';
import { typedCommand } from '../../../model/shell-word.js';

/** Runs `script` on `host`, with the login and the rights that the cluster file gives to Succession. */
export function commandLineForHost({ transport, ssh }: HostAccess, host: string, script: string): string {
  const plainWords = /^[\w@%+:,./-]+(?: [\w@%+=:,./-]+)*$/.test(script) ? script.split(' ') : null;
  const { configFile, user, port, sudo = 'none' } = ssh ?? {};
  const login = [
    'ssh',
    // sudo asks for its password only at a terminal.
    ...(sudo === 'password' ? ['-t'] : []),
    ...(configFile === undefined ? [] : ['-F', configFile]),
    ...(user === undefined ? [] : ['-l', user]),
    ...(port === undefined ? [] : ['-p', String(port)]),
    host,
    ...(sudo === 'none' ? [] : ['sudo']),
  ];
  const prefix = transport === 'local' ? [] : login;
  if (plainWords !== null) return typedCommand([...prefix, ...plainWords]);
  const print = typedCommand(['printf', '%b', script.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')]);
  // With a terminal, the standard input belongs to the question for the password.
  return transport === 'ssh' && sudo === 'password'
    ? typedCommand([...prefix, `sh -c "$(${print})"`])
    : `${print} | ${typedCommand([...prefix, 'sh'])}`;
}
