// Lets Docker, Docker Compose and Podman run containers on the hosts of a lab.

import { execFile } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Debian 12 has only the former `docker-compose`, in Python. */
const composeVersion = '2.40.1';

/** The folder that gives the hosts `docker compose`. Downloads it from conda-forge once. */
export async function composePlugin(): Promise<{ readonly here: string; readonly there: string }> {
  const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'succession');
  const folder = join(cache, `compose-${composeVersion}`);
  const install = `[ -x "$0/bin/docker-compose" ] || micromamba create -q -y -p "$0" -c conda-forge --no-deps docker-compose=${composeVersion}`;
  await mkdir(cache, { recursive: true });
  await promisify(execFile)('flock', [`${folder}.lock`, 'sh', '-c', install, folder]);
  return { here: join(folder, 'bin'), there: '/usr/local/lib/docker/cli-plugins' };
}

/** In the other hierarchies of version 1, a host has no group of its own. An engine would leave its groups on this machine. */
const writableGroups = `for groups in $(findmnt -rnt cgroup -o TARGET); do
  case $groups in
    */systemd | */devices | */freezer) mount -o remount,bind,rw "$groups" ;;
    *) umount "$groups" ;;
  esac
done`;

/** Only the settings of the host's own network. The others belong to this machine. */
export const writableNetwork =
  'mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net';

/**
 * systemd-nspawn mounts the control groups read-only, and forbids new keyrings. The wrapper is before the real runc in
 * `PATH`.
 */
export const allowDocker = `${writableGroups}
cat >/usr/local/sbin/runc <<'END'
#!/bin/sh
for argument; do
  shift
  set -- "$@" "$argument"
  [ "$argument" != create ] || set -- "$@" --no-new-keyring
done
exec /usr/sbin/runc "$@"
END
chmod +x /usr/local/sbin/runc
`;

export const podmanPackages = [
  'podman',
  'conmon',
  'golang-github-containers-common',
  'golang-github-containers-image',
  'libassuan0',
  'libgpgme11',
  'libsubid4',
];

export const allowPodman = `${writableGroups}
cat >/etc/containers/containers.conf <<'END'
[containers]
keyring = false
[engine]
cgroup_manager = "cgroupfs"
runtime = "runc"
END
cat >/etc/containers/storage.conf <<'END'
[storage]
driver = "vfs"
runroot = "/run/containers/storage"
graphroot = "/var/lib/containers/storage"
END
`;

/** Docker writes no rules for the firewall in the lab. So the hosts have routes to the containers of each other. */
export const containerNetwork = `${writableNetwork}
echo 1 >/proc/sys/net/ipv4/ip_forward
own=$(hostname -I | tr ' ' '\\n' | sed -n 's/^10\\.77\\.0\\.//p' | head -n 1)
docker network inspect ensemble >/dev/null 2>&1 || docker network create --subnet "172.30.$own.0/24" ensemble
for other in $(seq 11 44); do
  [ "$other" = "$own" ] || ip route replace "172.30.$other.0/24" via "10.77.0.$other"
done`;
