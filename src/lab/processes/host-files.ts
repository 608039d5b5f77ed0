// Files of a lab host before an installation: `ctl`, and the settings of the server's log.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { shellFile, shellScript } from '../../remote/shell-file.js';
import { type DaemonAccess, daemonAddress, daemonPort, hostDirectory } from './lab-files.js';
import { writeLogSettings } from './log-settings.js';

const ctl = shellFile(new URL('./shell/ctl.sh', import.meta.url), [
  'address',
  'daemon_address',
  'daemon_port',
  'daemon_pid',
  'token',
]);

export async function writeHostFiles(
  directory: string,
  address: string,
  daemon: DaemonAccess,
): Promise<void> {
  const home = hostDirectory(directory, address);
  for (const folder of ['conf', 'data', 'logs']) await mkdir(join(home, folder), { recursive: true });
  await writeFile(join(home, 'ctl'), control(address, daemon), { mode: 0o700 });
  await writeLogSettings(join(home, 'conf'));
}

/** The text of a host's `ctl`. */
function control(address: string, { subnet, pid, token }: DaemonAccess): string {
  const daemon = { daemon_address: daemonAddress(subnet), daemon_port: daemonPort, daemon_pid: pid, token };
  return shellScript('#!/usr/bin/env bash', ctl({ address, ...daemon }));
}
