// What applications see: sessions of kazoo and Curator write while the same change is made by hand, by Ansible and by `succession`.
//
// npm run bench:clients [-- --tree small,large] [--change restart,replace] [--by hand,ansible,succession] [--rounds 3]
//   [--zookeeper 3.8.6] [--keep]
//
// All runs of one size use the same lab, one after the other. `--keep` leaves the folder with the logs of the servers and the runs.

import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { leadersOf, observeServices } from '../../../src/engine/observe/cluster-snapshot.js';
import { type Lab, orderServer, stopLab, waitServing } from '../../../src/lab/processes/lab.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { type Address, addressesIn, type Ensemble, ensembleOf } from '../../../src/model/ensemble.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { buildCurator } from '../../clients/curator.js';
import { kazoo, startSessions } from '../../clients/sessions.js';
import { signal, sleep } from '../measure.js';
import { type BackgroundSessions, startBackgroundSessions } from './background-sessions.js';
import { filledLab, timeoutsMs, trees } from './filled-lab.js';
import { type MeasuredRun, tables, idleMs, lostWrites, seenRow } from './table.js';
import { type Change, type Way, ways } from './ways.js';
import { chosen, inTurns, countIn } from '../rounds.js';

const { values } = parseArgs({
  options: {
    tree: { type: 'string', default: 'small,large' },
    change: { type: 'string', default: 'restart,replace' },
    by: { type: 'string', default: 'hand,ansible,succession' },
    rounds: { type: 'string' },
    zookeeper: { type: 'string' },
    keep: { type: 'boolean', default: false },
  },
});
const changes = { restart: restartOf, replace: replacementOf };
const [chosenTrees, chosenChanges, chosenWays] = [
  chosen('--tree', values.tree, trees),
  chosen('--change', values.change, changes),
  chosen('--by', values.by, ways),
];
const rounds = values.rounds === undefined ? null : countIn('--rounds', values.rounds);
const found = await findDistribution(values.zookeeper ?? null);
if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
const folder = await mkdtemp(join(tmpdir(), 'succession-bench-'));
const curator = await buildCurator(folder);
const runs: MeasuredRun[] = [];
try {
  for (const [name, tree] of chosenTrees) {
    const lab = await filledLab(join(folder, name), found.distribution, tree.nodes);
    try {
      await measureTree(lab, name, tree);
    } finally {
      await stopLab(lab.directory, 'keep');
    }
  }
} finally {
  if (values.keep) process.stderr.write(`kept: ${folder}\n`);
  else await rm(folder, { recursive: true, force: true });
}
process.stdout.write(`ZooKeeper ${found.distribution.version}, three members\n\n${tables(runs)}`);
if (lostWrites(runs) !== 0) process.exitCode = 1;

function restartOf(_lab: Lab, from: Ensemble, leader: Address): Change {
  return { kind: 'restart', from, to: from, leader };
}

/** The spare host replaces the first follower. */
function replacementOf(lab: Lab, from: Ensemble, leader: Address): Change {
  const members = addressesIn(from);
  const outgoing = members.find((address) => address !== leader) ?? '';
  const fresh = lab.hosts.find(({ address }) => !members.includes(address))?.address ?? '';
  const to = ensembleOf(
    from.map(({ id, address }) => ({ id, address: address === outgoing ? fresh : address })),
  );
  return { kind: 'replace', from, to, leader, outgoing, fresh };
}

async function measureTree(lab: Lab, name: string, tree: typeof trees.small): Promise<void> {
  let { ensemble } = lab.cluster;
  await waitServing(lab.cluster, addressesIn(ensemble), 300_000);
  const background = startBackgroundSessions(
    lab.hosts.map(({ standIn }) => standIn),
    tree.sessions,
  );
  const earlier = runs.length;
  const add = async (kind: string, changeOf: typeof restartOf, way: string, make: Way): Promise<void> => {
    while (background.counts().connected < tree.sessions) await sleep(100);
    const change = changeOf(lab, ensemble, (await leadership(lab, ensemble)).leader);
    const run = { job: `${name} tree, ${kind}`, way, ...(await measureRun(lab, change, make, background)) };
    runs.push(run);
    process.stderr.write(`${seenRow([run]).join(' | ')}\n`);
    if (change.kind === 'replace') await orderServer(lab.directory, 'wipe', change.outgoing);
    ensemble = change.to;
  };
  try {
    for (const [kind, changeOf] of chosenChanges)
      for (const [way, make] of inTurns(chosenWays, rounds ?? tree.rounds))
        await add(kind, changeOf, way, make);
    await add('no change', restartOf, '', () => sleep(idleMs(runs.slice(earlier))).then(() => null));
  } finally {
    background.stop();
  }
}

async function measureRun(
  lab: Lab,
  change: Change,
  make: Way,
  background: BackgroundSessions,
): Promise<Omit<MeasuredRun, 'job' | 'way'>> {
  // Otherwise this run would wait for the disk to write the files of the run before it.
  execFileSync('sync');
  // The connection string has the outgoing and the new member.
  const hosts = lab.hosts.map(({ standIn }) => `${standIn}:2181`).join(',');
  const ofCurator = await startSessions(curator, hosts, timeoutsMs);
  const ofKazoo = await startSessions(kazoo, hosts, timeoutsMs);
  const before = { expired: background.counts().expired, ...(await leadership(lab, change.from)) };
  const fromMs = performance.now();
  const plan = await make(lab, change, folder);
  const tookMs = performance.now() - fromMs;
  // A playbook can end while a member that it has restarted earlier has lost its leader.
  const [late] = await waitServing(lab.cluster, addressesIn(change.to), 300_000);
  if (late !== undefined) throw new Error(`${late} does not serve after the change`);
  await Promise.all([ofKazoo.untilWriting(), ofCurator.untilWriting()]);
  const figures = await Promise.all([ofKazoo.stop(), ofCurator.stop()]);
  return {
    kazoo: figures[0],
    curator: figures[1],
    expiredInBackground: background.counts().expired - before.expired,
    elections: (await leadership(lab, change.to)).epoch - before.epoch,
    tookMs,
    plan,
  };
}

async function leadership(lab: Lab, ensemble: Ensemble): Promise<{ leader: Address; epoch: number }> {
  const platform = zookeeperPlatform(lab.cluster, localTransport());
  const services = await observeServices(platform, addressesIn(ensemble), signal);
  const [leader] = leadersOf(services);
  if (leader === undefined) throw new Error('no member leads');
  return { leader, epoch: services.get(leader)?.epoch ?? 0 };
}
