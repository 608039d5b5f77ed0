// `status` gives up hosts that are cut off, and only those.

import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const folder = await mkdtemp(join(tmpdir(), 'succession-unreachable-'));
afterAll(() => rm(folder, { recursive: true }));
const bin = join(import.meta.dirname, '../../../bin/succession');
const givenUp = 'no connection to port 2181 or 22 within';
const failedBySsh = 'late proxy';

/** Runs `status` in a network of its own, where no server runs. Each `ssh` fails after 7 s, unless it is given up. */
async function statusWith(dropped: string, name: string): Promise<string> {
  const [file, configFile] = [join(folder, `${name}.yaml`), join(folder, `${name}.ssh`)];
  await writeFile(configFile, `ProxyCommand sh -c 'sleep 7; echo ${failedBySsh} >&2'\n`);
  const ensemble = ['127.0.0.1', '127.0.0.2', '127.0.0.3'];
  await writeFile(
    file,
    JSON.stringify({
      schema: 'succession.cluster/1',
      platform: 'zookeeper',
      name,
      ssh: { configFile, sudo: 'none' },
      ensemble,
    }),
  );
  const rules = `table ip test { chain input { type filter hook input priority 0; ${dropped} drop; }; }`;
  const script = `PATH=$PATH:/usr/sbin; ip link set lo up; echo '${rules}' | nft -f -; exec "$@" 2>&1`;
  const command = [process.execPath, bin, 'status', '--cluster', file];
  return new Promise((resolve) => {
    execFile('unshare', ['--net', 'sh', '-ec', script, 'sh', ...command], (_, out, err) =>
      resolve(out + err),
    );
  });
}

// Only root can create a network.
const asRoot = test.runIf(process.getuid?.() === 0).concurrent;

asRoot('a host without any open port is given up before SSH ends', async () => {
  const lines = (await statusWith('ip daddr 127.0.0.2', 'one')).split('\n');
  expect(lines.filter((line) => line.includes(givenUp))).toEqual([expect.stringContaining('127.0.0.2')]);
});

asRoot.each([
  ['a firewall closes only its client port', 'ip daddr 127.0.0.2 tcp dport 2181', 'port'],
  ['this machine reaches no host directly', 'meta l4proto tcp', 'all'],
])('SSH decides about a host if %s', async (_, dropped, name) => {
  const printed = await statusWith(dropped, name);
  expect(printed).toContain('127.0.0.2 tells nothing');
  expect(printed).not.toContain(givenUp);
});
