// `npm run bench:recover [MEGABYTES] [ROUNDS] [backup|restore|inspect|recovery]`. The first three parts have files of their names.
//
// In the last part, two of three hosts are lost. Measures the time from the start of
// `succession recover` to the first acknowledged write, beside a script that copies the same files to the same hosts
// through this machine, and starts the servers. Both use a real sshd on loopback addresses.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serverReach } from '../../src/clients/zookeeper/access.js';
import { createNode, listChildren } from '../../src/clients/zookeeper/client.js';
import { withConnection } from '../../src/clients/zookeeper/connection.js';
import { orderServer } from '../../src/lab/processes/lab.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { partBytes } from '../../src/servers/storage/disk/disk-content.js';
import { renderClusterFile } from '../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { clientReach, viewOf } from '../../src/platforms/zookeeper/managers/host-view.js';
import { readOnHost } from '../../src/servers/recovery/source/read-sources.js';
import { localTransport } from '../../src/remote/local.js';
import { quote } from '../../src/remote/quote.js';
import { testLab } from '../../test/support/zookeeper/lab.js';
import { testSshd } from '../../test/support/zookeeper/ssh-server.js';
import { backupTable, secondsCell } from './backup.js';
import { inspectTables } from './inspect.js';
import { signal, sleep } from './measure.js';
import { restoreTables } from './restore.js';
import { median } from './rounds.js';

const [megabytes = 1000, rounds = 3] = process.argv.slice(2, 4).map(Number);
const only = process.argv[4];
const value = Buffer.from(Array.from({ length: 100_000 }, (_, index) => (index * 167) % 251));
const nodes = megabytes * 10;
const [lost, survivor, added] = [['zk1', 'zk2'], 'zk3', ['zk4', 'zk5']] as const;
const succession = join(import.meta.dirname, '../../bin/succession');

process.env['_JAVA_OPTIONS'] = '-Xmx2g';
const asksFor = (part: string): boolean => part === (only ?? part);
if (asksFor('backup'))
  writeFileSync(1, `${markdownTable(await backupTable(megabytes, rounds)).join('\n')}\n\n`);
if (asksFor('restore'))
  for (const table of await restoreTables(megabytes, rounds))
    writeFileSync(1, `${markdownTable(table).join('\n')}\n\n`);
if (asksFor('inspect'))
  for (const table of await inspectTables(rounds)) writeFileSync(1, `${markdownTable(table).join('\n')}\n\n`);
if (!asksFor('recovery')) process.exit();

const { home, lab, end } = await testLab([...lost, survivor], added, null, 2000, { idPolicy: 'explicit' });
const { cluster, directory } = lab;
const sshd = await testSshd([survivor, ...added].map((address) => viewOf(cluster, address).dial));
const on = (address: string) => ({ ...serverReach(clientReach(cluster), address), signal });
const homeOf = (address: string): string => viewOf(cluster, address).directory;
const saved = join(home, 'saved');

const ssh = (address: string, command: string): string =>
  quote('ssh', '-F', sshd.configFile, viewOf(cluster, address).dial, command);

const folder = (address: string): string => quote(join(homeOf(address), 'data/version-2'));

const unpack = (address: string): string =>
  ssh(address, `mkdir -p ${folder(address)} && tar -xf - -C ${folder(address)}`);

async function writeData(): Promise<void> {
  let written = 0;
  await withConnection(on(survivor), async (connection) => {
    await createNode(connection, '/data', Buffer.alloc(0), 'persistent');
    const write = async (): Promise<void> => {
      while (written < nodes) await createNode(connection, `/data/${(written += 1)}`, value, 'persistent');
    };
    await Promise.all(Array.from({ length: 10 }, write));
  });
}

/** The state after the loss: the survivor is stopped and has its disk, and the new hosts are empty. */
async function reset(): Promise<void> {
  for (const address of [survivor, ...added]) await orderServer(directory, 'wipe', address);
  execFileSync('cp', ['-a', join(saved, 'data'), join(saved, 'conf'), homeOf(survivor)]);
  const overSsh = { transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } } as const;
  writeFileSync(lab.clusterFile, renderClusterFile({ ...cluster, ...overSsh }));
  execFileSync('sync');
}

/** The same files as `recover` copies, with one reading of the source. It checks nothing, and keeps no copy. */
function script(names: readonly string[]): string {
  const zooCfg = readFileSync(join(saved, 'conf/zoo.cfg'), 'utf8');
  const withNewHosts = (text: string): string =>
    lost.reduce(
      (edited, old, index) =>
        edited.replace(`=${viewOf(cluster, old).dial}:`, `=${viewOf(cluster, added[index] ?? '').dial}:`),
      text,
    );
  const starts = [...added, survivor].map((address, index) => {
    const { dial, configurationPath, dataDirectory, commands } = viewOf(cluster, address);
    const own = withNewHosts(zooCfg)
      .replaceAll(homeOf(survivor), homeOf(address))
      .replace(/^clientPortAddress=.*$/m, `clientPortAddress=${dial}`);
    const files = `printf %s ${quote(own)} >${quote(configurationPath)} && echo ${index + 1} >${quote(`${dataDirectory}/myid`)}`;
    const epochs = `printf 1001 | tee ${folder(address)}/currentEpoch >${folder(address)}/acceptedEpoch`;
    return `${ssh(address, `${files} && ${epochs} && ${commands.start}`)} &`;
  });
  const pipe = quote(join(home, 'pipe'));
  return [
    `set -e; rm -f ${pipe}; mkfifo ${pipe}`,
    `${unpack(added[0])} <${pipe} &`,
    `${ssh(survivor, `tar -cSf - -C ${folder(survivor)} ${quote(...names)}`)} | tee ${pipe} | ${unpack(added[1])}`,
    'wait',
    ...starts,
    'wait',
  ].join('\n');
}

/** Seconds from the start of the program until the survivor acknowledges a write. Then waits for the program's end. */
async function secondsToFirstWrite(program: string, args: readonly string[]): Promise<number> {
  await reset();
  const startMs = performance.now();
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const closed = once(child, 'close');
  const writes = (): Promise<boolean> =>
    withConnection(on(survivor), (connection) =>
      createNode(connection, '/first-', value.subarray(0, 1), 'ephemeral-sequential'),
    ).then(
      () => true,
      () => false,
    );
  while (!(await writes())) {
    if ((child.exitCode ?? 0) !== 0 || performance.now() - startMs > 900_000)
      throw new Error(`no write after ${program}`);
    await sleep(100);
  }
  const seconds = (performance.now() - startMs) / 1000;
  await closed;
  if (child.exitCode !== 0) throw new Error(`${program}: exit status ${child.exitCode}`);
  const { value: names } = await withConnection(on(survivor), (connection) =>
    listChildren(connection, '/data'),
  );
  if (names.length !== nodes) throw new Error(`${names.length} of ${nodes} nodes after ${program}`);
  return seconds;
}

try {
  await writeData();
  for (const address of [...lost, survivor]) await orderServer(directory, 'kill', address);
  for (const address of lost) await orderServer(directory, 'wipe', address);
  execFileSync('cp', ['-a', homeOf(survivor), saved]);
  const disk = await readOnHost(
    { cluster, transport: localTransport(), signal, say: () => undefined },
    survivor,
    null,
  );
  if (disk.kind === 'unknown') throw new Error(disk.reason);
  const change = [
    '--gone',
    lost.join(),
    '--replace',
    lost.map((old, index) => `${old}=${added[index]}`).join(),
  ];
  const state = join(home, 'state');
  const recover = ['recover', '--home', state, '--cluster', lab.clusterFile, ...change, '--confirm', 'test'];
  const [byScript, byRecover]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds; round += 1) {
    byScript.push(await secondsToFirstWrite('sh', ['-c', script(disk.needed.map(({ file }) => file.name))]));
    rmSync(state, { recursive: true, force: true });
    byRecover.push(await secondsToFirstWrite(succession, recover));
  }
  const row = [
    `${Math.round(partBytes(disk.needed) / 1e6)} MB`,
    secondsCell(byScript),
    secondsCell(byRecover),
    (median(byRecover) / median(byScript)).toFixed(2),
  ];
  process.stdout.write(`${markdownTable([['files', 'script', 'recover', 'ratio'], row]).join('\n')}\n`);
} finally {
  await sshd.end();
  await end();
}
