// Stand-in for CockroachDB on masters: `start`, `node status`, `node decommission ID`, `dump`, and `iam-database-backup` of DC/OS.
//
// Differs from DC/OS (CockroachDB 1.1, 2.0.7 and 2.1.8, `packages/cockroach` of 1.13.9 and 2.1.2):
// - It stores members, but no data. All ranges have the same state.
// - No connection is made: the tool itself verifies the certificate that secured nodes require.
// - `node status` has no columns of `--stats`, and the other columns in the order of 1.1. Output has no frame.
// - The number of copies is the number of masters at once. In DC/OS a timer changes it every ten minutes.
// - `--wait=live` never waits for a dead node. From 2.0.7 on, the original waits until no range has a copy there.

import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  nodesDocument,
  rangeState,
  separated,
  statusRows,
  type RangeState,
} from './databases/cockroach-report.js';
import { labTiming } from './host/host.js';
import { activeVersion, isSecured } from './host/master-role.js';
import { cockroachRootFiles, isRootAccess } from './databases/root-access.js';
import { stayMember } from './databases/member-daemon.js';
import { markLeft, readMembers, withZooKeeper, type DatabaseMember } from './databases/zookeeper-members.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    host: { type: 'string' },
    port: { type: 'string' },
    insecure: { type: 'boolean' },
    'certs-dir': { type: 'string' },
    ranges: { type: 'boolean' },
    decommission: { type: 'boolean' },
    all: { type: 'boolean' },
    wait: { type: 'string' },
    format: { type: 'string' },
  },
});

async function main(): Promise<number> {
  const [command, verb, ...ids] = positionals;
  if (command === 'start') return start();
  // This program of DC/OS finds the certificate itself.
  if (command === 'iam-database-backup') return dump('iam');
  if (!isAccepted(values['certs-dir'])) {
    console.error('Error: cannot dial server.');
    return 1;
  }
  if (command === 'dump') return dump(verb);
  if (command === 'node' && verb === 'status') return status();
  if (command === 'node' && verb === 'decommission') return decommission(ids.map(Number));
  console.error('Usage: cockroach {start|node status|node decommission ID…|dump DATABASE}');
  return 1;
}

/** Secured nodes require a certificate of `root`, others `--insecure`. */
function isAccepted(folder: string | undefined): boolean {
  if (!isSecured()) return values.insecure === true;
  return values.insecure !== true && folder !== undefined && isRootAccess(cockroachRootFiles(folder));
}

function dump(database = ''): number {
  console.log(`-- stand-in of a lab: a dump of ${database}`);
  return 0;
}

async function look(): Promise<readonly [readonly DatabaseMember[], RangeState]> {
  const members = await withZooKeeper(readMembers);
  const replicas = Number(readFileSync('/opt/mesosphere/etc/master_count', 'utf8').trim());
  const fillMs = labTiming('cockroachFillMs', 60_000);
  return [members, rangeState(members, replicas, { nowMs: Date.now(), fillMs })];
}

async function status(): Promise<number> {
  const [members, state] = await look();
  const all = values.all === true;
  const columns = {
    ranges: all || values.ranges === true,
    decommission: all || values.decommission === true,
  };
  process.stdout.write(separated(statusRows(members, state, columns, build()), values.format));
  return 0;
}

/** Waits like the original: `all` waits forever for a dead node, and both wait while no node can take the ranges. */
async function decommission(ids: readonly number[]): Promise<number> {
  const [members] = await look();
  const unknown = ids.find((id) => !members.some((member) => member.id === id));
  if (unknown !== undefined || ids.length === 0) {
    console.error(`Error: node ${unknown ?? ''} does not exist`);
    return 1;
  }
  await withZooKeeper(async (connection) => {
    for (const id of ids) await markLeft(connection, id);
  });
  const wait = values.wait ?? 'all';
  for (;;) {
    const [current, state] = await look();
    const targets = current.filter(({ id }) => ids.includes(id));
    const awaited = targets.filter(
      (member) => wait === 'all' || (wait === 'live' && member.state === 'live'),
    );
    const isDone = awaited.every((member) => member.state === 'live' && state.underreplicated === 0);
    if (wait === 'none' || isDone) {
      const table = targets.map(({ id, state: now }) => [
        String(id),
        String(now === 'live'),
        '0',
        'true',
        'true',
      ]);
      const header = ['id', 'is_live', 'gossiped_replicas', 'is_decommissioning', 'is_draining'];
      process.stdout.write(separated([header, ...table], values.format));
      console.log(
        'All target nodes report that they hold no more data. Please verify cluster health before removing the nodes.',
      );
      return 0;
    }
    process.stderr.write('.');
    await sleep(1000);
  }
}

async function start(): Promise<number> {
  console.log('stand-in of a lab for CockroachDB');
  createServer((request, response) => void answer(request.url ?? '', response)).listen(8090, '127.0.0.1');
  createServer((_, response) => response.end()).listen(26_257);
  return stayMember('/var/lib/dcos/cockroach/id');
}

/** The document of port 8090 that the check of DC/OS reads. */
async function answer(url: string, response: ServerResponse): Promise<void> {
  if (url !== '/_status/nodes') {
    response.writeHead(404).end();
    return;
  }
  try {
    response.end(JSON.stringify(nodesDocument(...(await look()))));
  } catch (error) {
    response.writeHead(503).end(String(error));
  }
}

function build(): string {
  const version = activeVersion() ?? '';
  if (/^1\.1[0-2]/.test(version)) return 'v1.1.4';
  return version.startsWith('1.13') ? 'v2.0.7' : 'v2.1.8';
}

try {
  process.exitCode = await main();
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
  // Without a membership, the server must not run.
  process.exit();
}
