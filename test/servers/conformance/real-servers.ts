// ZooKeeper processes of a scenario, and their disks.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import type { Distribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { idOf, type Ensemble } from '../../../src/model/ensemble.js';
import { invariant } from '../../../src/model/invariant.js';
import type { Letter } from '../../model/conformance/scenarios/scenario.js';

/** Short ticks make short runs. The limits in ticks are ZooKeeper's usual ones. */
export const tickMs = 300;

/**
 * Servers by letter, each with its own folder and address. An action resolves when it is done, not when the server
 * serves.
 */
export interface RealServers {
  readonly addressOf: (letter: Letter) => string;
  /** Writes this list, and the server's id in it, for a stopped server. */
  configure(letter: Letter, list: Ensemble): Promise<void>;
  /** Writes the files of an observer that no server knows, for a stopped server. */
  configureSeed(letter: Letter, members: Ensemble): Promise<void>;
  /** Resolves when a server writes a copy of the data to its disk. */
  receivesCopy(letter: Letter): Promise<void>;
  /** Empties the disk of a stopped server. */
  wipe(letter: Letter): Promise<void>;
  /** Writes an empty disk with epoch 1. Its owner has priority over servers without an epoch. */
  favour(letter: Letter): Promise<void>;
  start(letter: Letter): Promise<void>;
  end(letter: Letter, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
  hang(letter: Letter): void;
  wake(letter: Letter): void;
  /** The list on its disk. */
  heldBy(letter: Letter): Ensemble;
  /** Whether its files are those of an observer. */
  isSeed(letter: Letter): boolean;
  /** Whether it runs and does not hang. */
  awake(letter: Letter): boolean;
  /** Ends all servers and removes the folders. */
  dispose(): Promise<void>;
}

const stopLimitMs = 5000;
const copyLimitMs = 30_000;
/** In no list of a scenario. */
const seedId = 200;

/** Starts no server. `addressOf` returns addresses that no other test uses. */
export async function realServers(
  distribution: Distribution,
  addressOf: (letter: Letter) => string,
): Promise<RealServers> {
  const folder = await mkdtemp(join(tmpdir(), 'succession-conformance-'));
  const running = new Map<Letter, ChildProcess>();
  const hung = new Set<Letter>();
  const lists = new Map<Letter, Ensemble>();
  const end = async (letter: Letter, signal: NodeJS.Signals): Promise<void> => {
    const child = running.get(letter);
    if (child === undefined) return;
    const gone = once(child, 'exit');
    child.kill(signal);
    // A hanging process handles SIGTERM only after SIGCONT.
    if (signal === 'SIGTERM') child.kill('SIGCONT');
    const impatience = setTimeout(() => child.kill('SIGKILL'), stopLimitMs);
    await gone;
    clearTimeout(impatience);
  };
  const dataOf = (letter: Letter): string => join(folder, letter, 'data');
  const configurationOf = (letter: Letter): string => join(folder, letter, 'zoo.cfg');
  const seeds = new Set<Letter>();
  const writeFiles = async (letter: Letter, list: Ensemble, id: number, lines: string): Promise<void> => {
    invariant(!running.has(letter), `${letter} is down when it gets a list`);
    lists.set(letter, list);
    await mkdir(dataOf(letter), { recursive: true });
    await writeFile(configurationOf(letter), configuration(dataOf(letter), letter, list, addressOf) + lines);
    await writeFile(join(dataOf(letter), 'myid'), `${id}\n`);
  };
  return {
    addressOf,
    configure: async (letter, list) => {
      const id = idOf(list, letter);
      invariant(id !== undefined, `${letter} is in the list that it gets`);
      seeds.delete(letter);
      await writeFiles(letter, list, id, '');
    },
    configureSeed: async (letter, members) => {
      seeds.add(letter);
      const own = `server.${seedId}=${addressOf(letter)}:2888:3888:observer`;
      await writeFiles(letter, members, seedId, `peerType=observer\n${own}\n`);
    },
    receivesCopy: async (letter) => {
      const disk = join(dataOf(letter), 'version-2');
      const until = performance.now() + copyLimitMs;
      // Some versions write an empty snapshot.0 when they start.
      while (!(await readdir(disk).catch(() => [])).some((name) => /^snapshot\.[1-9a-f]/.test(name))) {
        invariant(performance.now() < until, `${letter} receives a copy within ${copyLimitMs} ms`);
        await sleep(1);
      }
    },
    wipe: async (letter) => {
      invariant(!running.has(letter), `${letter} is down when its disk is emptied`);
      await rm(join(dataOf(letter), 'version-2'), { recursive: true, force: true });
    },
    favour: async (letter) => {
      const disk = join(dataOf(letter), 'version-2');
      await mkdir(disk, { recursive: true });
      await writeFile(join(disk, 'currentEpoch'), '1');
      await writeFile(join(disk, 'acceptedEpoch'), '1');
    },
    start: async (letter) => {
      invariant(!running.has(letter), `${letter} is down when it is started`);
      const child = launch(distribution, configurationOf(letter));
      running.set(letter, child);
      child.once('exit', () => {
        running.delete(letter);
        hung.delete(letter);
      });
      await once(child, 'spawn');
    },
    end,
    hang: (letter) => {
      running.get(letter)?.kill('SIGSTOP');
      hung.add(letter);
    },
    wake: (letter) => {
      running.get(letter)?.kill('SIGCONT');
      hung.delete(letter);
    },
    isSeed: (letter) => seeds.has(letter),
    heldBy: (letter) => lists.get(letter) ?? [],
    awake: (letter) => running.has(letter) && !hung.has(letter),
    dispose: async () => {
      await Promise.all([...running.keys()].map((letter) => end(letter, 'SIGKILL')));
      await rm(folder, { recursive: true, force: true });
    },
  };
}

function configuration(
  data: string,
  letter: Letter,
  list: Ensemble,
  addressOf: (letter: Letter) => string,
): string {
  const lines = [
    `tickTime=${tickMs}`,
    'initLimit=10',
    'syncLimit=5',
    'maxClientCnxns=0',
    `dataDir=${data}`,
    'clientPort=2181',
    `clientPortAddress=${addressOf(letter)}`,
    ...list.map((member) => `server.${member.id}=${addressOf(member.address)}:2888:3888`),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * The kernel kills the server when the thread that started it ends. The disk is synced, although a kill does not need
 * it: without sync, 3.8.0 nearly always acknowledges a proposal of its DIFF before NEWLEADER, which a leader ignores.
 * An exact quorum with one outdated server then never starts (ZOOKEEPER-4685).
 */
function launch(distribution: Distribution, configurationFile: string): ChildProcess {
  const server = [
    distribution.java,
    '-Xmx128m',
    ...quickJava,
    '-Djava.net.preferIPv4Stack=true',
    '-Dzookeeper.admin.enableServer=false',
    '-Dzookeeper.jmx.log4j.disable=true',
    '-Dzookeeper.4lw.commands.whitelist=*',
    '-cp',
    distribution.classPath,
    'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    configurationFile,
  ];
  return spawn('setpriv', ['--pdeathsig', 'KILL', '--', ...server], { stdio: 'ignore' });
}
