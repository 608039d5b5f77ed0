// Files that a new disk gets before the machine boots.

import { randomBytes } from 'node:crypto';
import { chmod, chown, mkdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Address } from '../../../src/model/ensemble.js';
import { machineDirectory } from '../lab/lab-folder.js';
import type { HostsPlan } from '../lab/lab-folder.js';
import { limitingPrograms, systems } from '../profiles/host-profiles.js';

/** A host name as on AWS: `ip-172-31-16-60`. */
export function nameOf(address: Address): string {
  return `ip-${address.replaceAll('.', '-')}`;
}

/** On the bootstrap node: the DNS names of the lab, in the format of `/etc/hosts`. */
export const namesFile = '/etc/succession-lab/dns/names';

/** The name of the bootstrap node in the lab's DNS. */
export const bootstrapName = 'bootstrap.lab.example';

export async function writeFirstFiles(
  directory: string,
  plan: HostsPlan,
  address: Address,
  root: string,
): Promise<void> {
  const key = join(machineDirectory(directory, address), 'ssh_host_ed25519_key');
  const authorized = await readFile(join(directory, 'key.pub'), 'utf8');
  const role = plan.machines.find((machine) => machine.address === address)?.role;
  const bootstrap = plan.machines.find((machine) => machine.role === 'bootstrap')?.address ?? address;
  const put = (path: string, text: string, mode = 0o644): Promise<void> =>
    writeAt(join(root, path), text, mode);
  await put('/etc/hostname', `${nameOf(address)}\n`);
  await put('/etc/machine-id', `${randomBytes(16).toString('hex')}\n`, 0o444);
  await put('/etc/hosts', `127.0.0.1 localhost\n${address} ${nameOf(address)}\n`);
  await put('/etc/resolv.conf', `nameserver ${bootstrap}\noptions timeout:1 attempts:2\n`);
  await put('/etc/containerd/config.toml', containerd);
  await put('/usr/local/bin/docker', docker, 0o755);
  await put('/etc/succession-lab/host.json', plan.cards[address] ?? '{}\n');
  await put('/etc/ssh/ssh_host_ed25519_key', await readFile(key, 'utf8'), 0o600);
  await put('/etc/ssh/ssh_host_ed25519_key.pub', await readFile(`${key}.pub`, 'utf8'));
  await limitTools(plan, root);
  for (const [home, id] of [
    ['/root', 0],
    ['/home/core', 1000],
    ['/home/ops', 1001],
  ] as const) {
    await put(`${home}/.ssh/authorized_keys`, authorized, 0o600);
    await chown(join(root, home, '.ssh/authorized_keys'), id, id);
  }
  if (role !== 'bootstrap') return;
  await put(namesFile, namesText(plan));
  await put(join(dirname(namesFile), 'bootstrap'), `${address} ${bootstrapName}\n`);
  await put('/etc/nginx/sites-enabled/default', site);
  await put('/etc/nginx/nginx.conf', nginx);
  await put('/etc/systemd/system/lab-dns.service', dnsUnit(address));
  const enabled = join(root, '/etc/systemd/system/multi-user.target.wants');
  await symlink('/etc/systemd/system/lab-dns.service', join(enabled, 'lab-dns.service'));
  await symlink('/lib/systemd/system/nginx.service', join(enabled, 'nginx.service'));
}

/** Gives the host the tools of its system. Stand-ins for DC/OS call other tools by their absolute paths. */
async function limitTools({ profile, shared }: HostsPlan, root: string): Promise<void> {
  const bash = await readFile(join(root, '/usr/bin/bash'));
  // Before the usual folders in `PATH`, also for `sudo` and systemd.
  for (const [name, content] of Object.entries(limitingPrograms(profile, bash)))
    await writeAt(join(root, '/usr/local/bin', name), content, 0o755);
  const { sh, isUsrReadOnly } = systems[profile];
  await rm(join(root, '/usr/bin/sh'));
  await symlink(sh, join(root, '/usr/bin/sh'));
  if (!isUsrReadOnly) return;
  // nspawn can't create these mount points later.
  for (const { here, there } of shared) {
    if ((await stat(here)).isDirectory()) await mkdir(join(root, there), { recursive: true });
    else await writeAt(join(root, there), '', 0o755);
  }
}

/** Removes an existing file first: an absolute link would lead to a file of this machine. */
async function writeAt(path: string, text: string | Buffer, mode: number): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await rm(path, { force: true });
  await writeFile(path, text, { flag: 'wx' });
  await chmod(path, mode);
}

/** The CRI plugin would listen on a random port, which DC/OS could need. Docker does not use it. */
const containerd = 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]\n';

/**
 * `docker version` as before Docker 19.03. `dcos_install.sh` up to 1.10 takes the last version in it for that of Docker, and
 * newer ones end with that of docker-init.
 */
const docker = `#!/bin/sh
[ "$*" != version ] || exec /usr/bin/docker version --format 'Client:
 Version: {{.Client.Version}}

Server:
 Version: {{.Server.Version}}'
exec /usr/bin/docker "$@"
`;

function namesText(plan: HostsPlan): string {
  const masters = plan.machines.filter((machine) => machine.role === 'master');
  return plan.names.flatMap((name) => masters.map(({ address }) => `${address} ${name}\n`)).join('');
}

/** Serves `/root/dcos/genconf/serve`, so the worker must be able to read `/root`. */
const nginx = `user root;
worker_processes 1;
pid /run/nginx.pid;
events { worker_connections 512; }
http {
  types { text/plain sh; }
  default_type application/octet-stream;
  access_log /var/log/nginx/access.log;
  error_log /var/log/nginx/error.log;
  include /etc/nginx/sites-enabled/*;
}
`;

const site = `server {
  listen 80 default_server;
  root /root/dcos/genconf/serve;
}
`;

/** dnsmasq reads the files of `--hostsdir` again when they change. */
function dnsUnit(address: Address): string {
  return `[Unit]
Description=The lab's name server, from the files in ${dirname(namesFile)}

[Service]
ExecStart=/usr/sbin/dnsmasq --keep-in-foreground --no-resolv --no-hosts --no-daemon --local-ttl=0 --bind-interfaces --listen-address=${address} --hostsdir=${dirname(namesFile)}
Restart=on-failure

[Install]
WantedBy=multi-user.target
`;
}
