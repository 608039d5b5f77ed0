// What applications see when a follower is replaced: by hand with restarts, by `--move`, and by reconfiguration. The members run on
// hosts with SSH, systemd and DNS, because a move needs two machines for one name.
//
// npm run bench:move [-- --tree small,large] [--by hand,move,reconfig] [--rounds 3]

import { execFileSync } from 'node:child_process';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { jarsOf, waitServing } from '../../../test/support/existing-ensembles/ensemble.js';
import { movingEnsemble, succeeded } from '../../../test/support/existing-ensembles/moving-ensemble.js';
import { configurationPath, dataFolder } from '../../../test/support/existing-ensembles/service.js';
import { buildCurator } from '../../clients/curator.js';
import { kazoo, startSessions } from '../../clients/sessions.js';
import { labPrefix } from '../../dcos-lab/lab/lab-process.js';
import { sleep } from '../measure.js';
import { startBackgroundSessions } from './background-sessions.js';
import { serverOptions, timeoutsMs, trees, writeTree } from './filled-lab.js';
import { type MeasuredRun, tables, idleMs, lostWrites, seenRow } from './table.js';
import { chosen, inTurns, countIn } from '../rounds.js';
import { planOfRun } from '../apply.js';
import type { Plan } from '../../../src/planner/plan.js';

const { values } = parseArgs({
  options: {
    tree: { type: 'string', default: 'small,large' },
    by: { type: 'string', default: 'hand,move,reconfig' },
    rounds: { type: 'string' },
  },
});
const folder = await mkdtemp(join(tmpdir(), 'succession-bench-'));
await chmod(folder, 0o755);
const curator = await buildCurator(folder);
const zk = await movingEnsemble('10.77.32', 4, [folder]);
const members = [1, 2, 3];

/** Which machine does what. The fourth one is new. */
interface Roles {
  readonly leader: number;
  readonly staying: number;
  readonly leaving: number;
}

async function apply(change: string): Promise<Plan> {
  succeeded(await zk.cli('apply', change, '--yes'));
  return planOfRun(zk.state);
}

const ways = {
  hand: { name: 'hand', settings: [], make: byHand },
  move: {
    name: 'succession --move',
    settings: [],
    make: ({ leaving }: Roles) => apply(`--move=zk${leaving}=m4`),
  },
  reconfig: {
    name: 'succession, reconfiguration',
    settings: ['reconfigEnabled=true', 'skipACL=yes'],
    make: ({ leaving }: Roles) => apply(`--replace=zk${leaving}=m4`),
  },
};

/** A careful operator without delay: the leader last, and a wait after each server until it serves. */
async function byHand({ leader, staying, leaving }: Roles): Promise<null> {
  const newList = `sed s/=zk${leaving}:/=m4:/`;
  const text = await zk.on(
    leaving,
    `systemctl disable --quiet --now zookeeper; ${newList} ${configurationPath}`,
  );
  await zk.on(4, `printf %s '${text}' >${configurationPath}; echo ${leaving} >${dataFolder}/myid`);
  await zk.startServer(4);
  for (const machine of [staying, leader])
    await zk.on(machine, `${newList} -i ${configurationPath}; systemctl restart zookeeper; ${waitServing()}`);
  return null;
}

async function epochOn(machine: number): Promise<number> {
  return Number(await zk.on(machine, `cat ${dataFolder}/version-2/currentEpoch`));
}

/** Starts a new ensemble with this tree. */
async function startWith(tree: string, settings: readonly string[]): Promise<Roles> {
  await zk.start({
    settings: ['tickTime=2000', 'initLimit=60', 'syncLimit=5', 'maxClientCnxns=0', ...settings],
    javaOptions: serverOptions,
  });
  const fill = `systemctl stop zookeeper; cd ${dataFolder}; rm -r version-2; cp -r ${tree}/version-2 .; chown -R zookeeper: .`;
  await Promise.all(members.map((machine) => zk.on(machine, fill)));
  await Promise.all(members.map(zk.startServer));
  const leader = await zk.leaderAmong(members);
  const [leaving = 0, staying = 0] = members.filter((machine) => machine !== leader);
  return { leader, staying, leaving };
}

async function measure(
  roles: Roles,
  make: (roles: Roles) => Promise<Plan | null>,
  count: number,
): Promise<Omit<MeasuredRun, 'job' | 'way'>> {
  const all = [...members, 4].map(zk.address);
  const background = startBackgroundSessions(all, count, (await labPrefix(zk.lab.folder)) ?? []);
  try {
    while (background.counts().connected < count) await sleep(100);
    execFileSync('sync');
    const hosts = all.map((address) => `${address}:2181`).join();
    const ofCurator = await startSessions([...zk.asOperator, ...curator], hosts, timeoutsMs);
    const ofKazoo = await startSessions([...zk.asOperator, ...kazoo], hosts, timeoutsMs);
    const ofStaying = await zk.sessions([roles.leader, roles.staying].map(zk.address), 2);
    const [epoch, fromMs] = [await epochOn(roles.leader), performance.now()];
    const plan = await make(roles);
    const tookMs = performance.now() - fromMs;
    await Promise.all([ofKazoo, ofCurator, ofStaying].map((sessions) => sessions.untilWriting()));
    const figures = await Promise.all([ofKazoo.stop(), ofCurator.stop(), ofStaying.stop()]);
    const disconnected = figures[2].filter(({ lostConnections }) => lostConnections > 0).length;
    process.stderr.write(`${disconnected} of 2 clients of the members that stay were disconnected\n`);
    const elections = (await epochOn(roles.staying)) - epoch;
    return {
      kazoo: figures[0],
      curator: figures[1],
      expiredInBackground: background.counts().expired,
      elections,
      tookMs,
      plan,
    };
  } finally {
    background.stop();
  }
}

const runs: MeasuredRun[] = [];
function add(run: MeasuredRun): void {
  runs.push(run);
  process.stderr.write(`${seenRow([run]).join(' | ')}\n`);
}

try {
  const chosenWays = chosen('--by', values.by, ways);
  for (const [name, { nodes, sessions, rounds }] of chosen('--tree', values.tree, trees)) {
    const turns = inTurns(chosenWays, countIn('--rounds', values.rounds ?? `${rounds}`));
    const tree = join(folder, name);
    await writeTree(tree, (await jarsOf('3.8')).classPath, nodes);
    for (const [, way] of turns)
      add({
        job: `${name} tree`,
        way: way.name,
        ...(await measure(await startWith(tree, way.settings), way.make, sessions)),
      });
    const wait = (): Promise<null> => sleep(idleMs(runs.slice(-turns.length))).then(() => null);
    add({
      job: `${name} tree, no change`,
      way: '',
      ...(await measure(await startWith(tree, []), wait, sessions)),
    });
  }
} finally {
  await zk.lab.end();
  await rm(folder, { recursive: true, force: true });
}
process.stdout.write(tables(runs));
if (lostWrites(runs) !== 0) process.exitCode = 1;
