// A host in a folder. Scripts for hosts run in a real shell, but find only its files and programs.

import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { localTransport } from '../../../src/remote/local.js';
import type { Transport } from '../../../src/remote/transport.js';

/** Programs of this machine that the host has, too. */
const common =
  'awk base64 basename bash cat chmod cp curl cut date dirname env find getopt grep head id ln ls mkdir mktemp mv readlink rm ' +
  'sed sh sleep sort stat sync tail tar timeout touch tr tput xargs xz';

/** Programs that answer as on a host that DC/OS accepts. */
const programs: Readonly<Record<string, string>> = {
  df: 'echo Filesystem 1024-blocks Used Available Capacity Mounted; echo /dev/sda1 9 9 99999999 9% /',
  docker: `case "$*" in
  version) printf 'Client:\\n Version: 18.06.3\\n\\nServer:\\n Engine:\\n  Version: 18.06.3\\n' ;;
  version*) echo 18.06.3; echo 18.06.3 ;;
  info) echo ' Storage Driver: overlay2' ;;
esac`,
  getenforce: 'echo Permissive',
  getent: '[ "$*" = "group nogroup" ]',
  id: 'echo 0',
  ipset: ':',
  ping: ':',
  sestatus: 'echo "Loaded policy name:             targeted"',
  systemctl: 'echo "systemd 235"',
  'systemd-notify': ':',
  unzip: ':',
};

/** Leads the paths that DC/OS uses into the folder. */
export function underFolder(folder: string, script: string): string {
  return script.replaceAll(
    /\/(?:opt\/mesosphere|etc\/(?:mesosphere|systemd|profile\.d|resolv\.conf)|var\/lib|run\/(?:lock|dcos)|proc\/(?:net|\[0-9]))/g,
    `${folder}$&`,
  );
}

export interface FakeHost {
  readonly folder: string;
  /** Runs the commands for any address on this host. */
  readonly run: Transport['run'];
  /** Writes a file; `path` begins with `/`. */
  readonly put: (path: string, text: string) => void;
  /** Replaces a program by a shell script; null removes it. */
  readonly program: (name: string, body: string | null) => void;
  readonly end: () => void;
}

export function fakeHost(): FakeHost {
  const folder = mkdtempSync(join(tmpdir(), 'succession-host-'));
  const bin = join(folder, 'bin');
  const put = (path: string, text: string, mode = 0o644): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode });
  };
  const program = (name: string, body: string | null): void => {
    rmSync(join(bin, name), { force: true });
    if (body !== null) put(`/bin/${name}`, `#!/bin/sh\n${body}\n`, 0o755);
  };
  mkdirSync(bin);
  const places = (process.env['PATH'] ?? '').split(delimiter);
  for (const name of common.split(' ')) {
    const place = places.find((one) => existsSync(join(one, name)));
    if (place !== undefined) symlinkSync(join(place, name), join(bin, name));
  }
  for (const [name, body] of Object.entries(programs)) program(name, body);
  put('/proc/net/tcp', '  sl  local_address rem_address   st\n');
  put('/proc/net/udp', '  sl  local_address rem_address   st\n');
  put('/etc/resolv.conf', 'nameserver 10.0.0.2\n');
  const local = localTransport();
  return {
    folder,
    run: (host, command, options) =>
      local.run(host, `PATH='${bin}'; export PATH\n${underFolder(folder, command)}`, options),
    put,
    program,
    end: () => rmSync(folder, { recursive: true, force: true }),
  };
}
