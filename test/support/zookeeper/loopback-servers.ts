// ZooKeeper processes on loopback addresses, with the standard ports. Unlike in a lab, the test writes each server list
// and starts each server itself.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeLogSettings } from '../../../src/lab/processes/log-settings.js';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import type { Distribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import type { Ensemble } from '../../../src/model/ensemble.js';
import { invariant } from '../../../src/model/invariant.js';
import { freeze } from '../freeze.js';

/** Short ticks make short runs. The limits in ticks are ZooKeeper's usual ones. */
export const tickMs = 300;
const stopLimitMs = 5000;

/** Servers by address. An action resolves when it is done, not when the server serves. */
export interface LoopbackServers {
  /** The `dataDir` of a server. */
  readonly dataOf: (address: string) => string;
  /** The file with the log of all starts of a server. */
  readonly logOf: (address: string) => string;
  /** Writes `myid` and `zoo.cfg` of a stopped server. */
  readonly configure: (
    address: string,
    id: number,
    list: Ensemble,
    settings: readonly string[],
  ) => Promise<void>;
  readonly start: (address: string) => void;
  readonly kill: (address: string, signal: NodeJS.Signals) => Promise<void>;
  readonly pause: (address: string) => Promise<void>;
  readonly unpause: (address: string) => void;
  readonly stateOf: (address: string) => 'stopped' | 'paused' | 'running';
  /** Ends all servers and removes their folders. */
  readonly stopAll: () => Promise<void>;
}

/** Starts no server. */
export async function loopbackServers(
  distribution: Distribution,
  javaOptions: readonly string[],
): Promise<LoopbackServers> {
  const folder = await mkdtemp(join(tmpdir(), 'succession-loopback-'));
  await writeLogSettings(folder);
  const running = new Map<string, ChildProcess>();
  const paused = new Set<string>();
  const dataOf = (address: string): string => join(folder, address);
  const logOf = (address: string): string => join(folder, `${address}.log`);
  const kill = async (address: string, signal: NodeJS.Signals): Promise<void> => {
    const child = running.get(address);
    if (child === undefined) return;
    const gone = once(child, 'exit');
    child.kill(signal);
    // A paused process handles SIGTERM only after SIGCONT.
    if (signal === 'SIGTERM') child.kill('SIGCONT');
    const impatience = setTimeout(() => child.kill('SIGKILL'), stopLimitMs);
    await gone;
    clearTimeout(impatience);
  };
  return {
    dataOf,
    logOf,
    configure: async (address, id, list, settings) => {
      invariant(!running.has(address), `${address} is down when it gets a list`);
      const lines = [
        `tickTime=${tickMs}`,
        'initLimit=10',
        'syncLimit=5',
        `dataDir=${dataOf(address)}`,
        'clientPort=2181',
        ...settings,
        `clientPortAddress=${address}`,
        ...list.map((member) => `server.${member.id}=${member.address}:2888:3888`),
      ];
      await mkdir(dataOf(address), { recursive: true });
      await writeFile(join(dataOf(address), 'zoo.cfg'), `${lines.join('\n')}\n`);
      await writeFile(join(dataOf(address), 'myid'), `${id}\n`);
    },
    start: (address) => {
      invariant(!running.has(address), `${address} is down when it is started`);
      const log = openSync(logOf(address), 'a');
      const child = launch(distribution, javaOptions, {
        folder,
        zooCfg: join(dataOf(address), 'zoo.cfg'),
        log,
      });
      closeSync(log);
      running.set(address, child);
      child.once('exit', () => {
        running.delete(address);
        paused.delete(address);
      });
    },
    kill,
    pause: async (address) => {
      const child = running.get(address);
      if (child === undefined) return;
      paused.add(address);
      await freeze(child);
    },
    unpause: (address) => {
      running.get(address)?.kill('SIGCONT');
      paused.delete(address);
    },
    stateOf: (address) => (paused.has(address) ? 'paused' : running.has(address) ? 'running' : 'stopped'),
    stopAll: async () => {
      await Promise.all([...running.keys()].map((address) => kill(address, 'SIGKILL')));
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/**
 * The kernel kills the server when the thread that started it ends. The disk is synced, although a kill does not need
 * it: without sync, 3.8.0 nearly always acknowledges a proposal of its DIFF before NEWLEADER, which a leader ignores.
 * An exact quorum with one outdated server then never starts (ZOOKEEPER-4685).
 */
function launch(
  distribution: Distribution,
  javaOptions: readonly string[],
  { folder, zooCfg, log }: { readonly folder: string; readonly zooCfg: string; readonly log: number },
): ChildProcess {
  const server = [
    distribution.java,
    ...javaOptions,
    '-Xmx128m',
    ...quickJava,
    '-Dzookeeper.admin.enableServer=false',
    '-Dzookeeper.jmx.log4j.disable=true',
    '-Dzookeeper.4lw.commands.whitelist=*',
    '-cp',
    `${folder}:${distribution.classPath}`,
    'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    zooCfg,
  ];
  return spawn('setpriv', ['--pdeathsig', 'KILL', '--', ...server], { stdio: ['ignore', log, log] });
}
