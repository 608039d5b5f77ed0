// The servers of one cell: a lab of the program, with the leader and the followers that the cell asks for.

import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { parseDocument } from 'yaml';
import * as z from 'zod';
import { offerVersions } from '../../src/lab/processes/lab-versions.js';
import { findDistribution } from '../../src/lab/processes/zookeeper-distribution.js';
import { connectTo } from '../judge/connection.js';
import { type Cell, draw, hostNames } from './cells.js';
import { type Program, run } from './program.js';

/** A gate holds for three ticks, so a short tick makes a short cell. The limits are the usual 20 s and 10 s. */
const timing = { tickMs: 500, initLimit: 40, syncLimit: 20 };
const clientPort = 2181;

const hostSchema = z.object({ address: z.string(), standIn: z.string(), directory: z.string() });
type Host = z.infer<typeof hostSchema>;
const labSchema = z.object({
  lab: z.object({
    directory: z.string(),
    clusterFile: z.string(),
    cluster: z.object({ hosts: z.array(hostSchema) }),
  }),
});

export interface Ensemble {
  readonly directory: string;
  readonly clusterFile: string;
  /** The members, and two spare hosts. */
  readonly hosts: readonly Host[];
}

/** Resolves when all members serve. End it with `lab down`, also after an error. */
export async function startEnsemble(program: Program, cell: Cell, seed: number): Promise<Ensemble> {
  const names = hostNames(cell.size + 2);
  const current = ['--current', names.slice(0, cell.size).join(',')];
  const spares = names.slice(cell.size).flatMap((name) => ['--spare', name]);
  const options = ['--zookeeper', cell.release, '--tick', String(timing.tickMs), '--output', 'json'];
  const up = await run(program, 'lab', 'up', ...current, ...spares, ...options);
  if (up.status !== 0) throw new Error(`lab up ended with ${up.status}: ${up.err}`);
  const { directory, clusterFile, cluster } = labSchema.parse(JSON.parse(up.out)).lab;
  const ensemble = { directory, clusterFile, hosts: cluster.hosts };
  if (cell.job === 'upgrade') {
    const target = await findDistribution(cell.upgradeTo);
    if (target.kind === 'missing') throw new Error(target.what);
    await offerVersions(directory, [target.distribution]);
  }
  const members = cluster.hosts.slice(0, cell.size);
  editFiles(ensemble, members, cell, seed);
  await restartUnder(cell.leader, members);
  return ensemble;
}

function editFiles(
  { clusterFile, hosts }: Ensemble,
  members: readonly Host[],
  cell: Cell,
  seed: number,
): void {
  const cluster = parseDocument(readFileSync(clusterFile, 'utf8'));
  for (const key of ['initLimit', 'syncLimit'] as const) {
    cluster.setIn(['zookeeper', 'settings', key], timing[key]);
    for (const { directory } of members) {
      const file = join(directory, 'conf/zoo.cfg');
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace(new RegExp(`^${key}=.*`, 'm'), `${key}=${timing[key]}`),
      );
    }
  }
  if (cell.followers === 'slow') {
    const candidates = hosts
      .toSorted((a, b) => draw(seed, a.address) - draw(seed, b.address))
      .map(({ directory, standIn }) => `'${directory}=${standIn}'`);
    const script = `'${join(import.meta.dirname, 'slow-follower.sh')}'`;
    cluster.setIn(['commands', 'stop'], `${script} {address} ${candidates.join(' ')}; {directory}/ctl stop`);
  }
  writeFileSync(clusterFile, cluster.toString());
}

/** The member with the newest log wins an election. So the first quorum is the wanted leader, and members that have missed a session. */
async function restartUnder(name: string, members: readonly Host[]): Promise<void> {
  const leader = members.filter(({ address }) => address === name);
  const others = members.filter(({ address }) => address !== name);
  const behind = others.splice(0, others.length / 2);
  await order('kill', behind);
  await awaitSessions(leader);
  await order('kill', members);
  await order('start', [...leader, ...behind]);
  await awaitSessions(leader);
  await order('start', others);
  await awaitSessions(members);
  for (const { standIn } of leader) {
    const socket = connect(clientPort, standIn);
    socket.write('srvr');
    if (!(await text(socket)).includes('Mode: leader')) throw new Error(`${name} has not become the leader`);
  }
}

async function awaitSessions(hosts: readonly Host[]): Promise<void> {
  for (const address of clientAddresses(hosts)) await (await connectTo([address], undefined, 60_000)).end();
}

export function clientAddresses(hosts: readonly Host[]): readonly string[] {
  return hosts.map(({ standIn }) => `${standIn}:${clientPort}`);
}

export async function order(verb: 'kill' | 'start' | 'running', hosts: readonly Host[]): Promise<void> {
  await Promise.all(hosts.map(({ directory }) => promisify(execFile)(join(directory, 'ctl'), [verb])));
}

export async function runningHosts({ hosts }: Ensemble): Promise<readonly Host[]> {
  const answers = await Promise.allSettled(hosts.map((host) => order('running', [host])));
  return hosts.filter((_, index) => answers[index]?.status === 'fulfilled');
}

/** How often slow-follower.sh has paused a follower. */
export function timesSlowed({ directory }: Ensemble): number {
  const file = join(directory, 'slowed');
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').length - 1 : 0;
}
