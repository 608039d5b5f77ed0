// The shell functions that find a server and what starts it. The commands of the service managers use them too.

import { shellScript, type ShellPart, shellFile } from '../../../remote/shell-file.js';

const findServerFile = shellFile(new URL('./shell/find-server.sh', import.meta.url), ['zoo_cfg']);

/** The shell functions that find the processes of servers, whatever started them. */
export const processLibrary: ShellPart = shellFile(new URL('./shell/server-processes.sh', import.meta.url))(
  {},
);

/** The text of a command that is made of `.sh` files. */
export function commandOf(...parts: readonly ShellPart[]): string {
  return shellScript(...parts).trim();
}

/** The command `running` for the server with this `zoo.cfg`, outside of containers. */
export function findServer(configuration: string): string {
  return commandOf(processLibrary, findServerFile({ zoo_cfg: configuration }));
}

/** The shell functions `container_of` and `starter_of`, with which discovery reads a container. */
export const containerLibrary: ShellPart = shellFile(new URL('./shell/find-container.sh', import.meta.url))(
  {},
);

/** The shell functions that find, enable and disable units. */
export const systemdLibrary: ShellPart = shellFile(new URL('./shell/systemd.sh', import.meta.url))({});

/** The shell functions that find what starts a server after a reboot, whatever started the running one. */
export const bootLibrary: ShellPart = [
  systemdLibrary,
  shellFile(new URL('./shell/find-boot.sh', import.meta.url))({}),
];
