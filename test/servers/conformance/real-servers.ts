// The servers of a scenario by their letters, and their disks.

import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Distribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { idOf, type Ensemble } from '../../../src/model/ensemble.js';
import { invariant } from '../../../src/model/invariant.js';
import type { Letter } from '../../model/conformance/scenarios/scenario.js';
import { loopbackServers } from '../../support/zookeeper/loopback-servers.js';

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
  start(letter: Letter): void;
  end(letter: Letter, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
  hang(letter: Letter): Promise<void>;
  wake(letter: Letter): void;
  /** The list on its disk. */
  heldBy(letter: Letter): Ensemble;
  /** Whether its files are those of an observer. */
  isSeed(letter: Letter): boolean;
  /** Whether it runs and does not hang. */
  awake(letter: Letter): boolean;
  /** Copies the log of each server that has run into this folder, as `A.log` and so on. */
  copyLogs(folder: string): Promise<void>;
  /** Ends all servers and removes the folders. */
  dispose(): Promise<void>;
}

const copyLimitMs = 30_000;
/** In no list of a scenario. */
const seedId = 200;

/** Starts no server. `addressOf` returns addresses that no other test uses. */
export async function realServers(
  distribution: Distribution,
  addressOf: (letter: Letter) => string,
): Promise<RealServers> {
  const servers = await loopbackServers(distribution, ['-Djava.net.preferIPv4Stack=true']);
  const lists = new Map<Letter, Ensemble>();
  const seeds = new Set<Letter>();
  const dataOf = (letter: Letter): string => servers.dataOf(addressOf(letter));
  const writeFiles = (letter: Letter, list: Ensemble, id: number, ...lines: string[]): Promise<void> => {
    lists.set(letter, list);
    const members = list.map((member) => ({ id: member.id, address: addressOf(member.address) }));
    return servers.configure(addressOf(letter), id, members, ['maxClientCnxns=0', ...lines]);
  };
  return {
    addressOf,
    configure: async (letter, list) => {
      const id = idOf(list, letter);
      invariant(id !== undefined, `${letter} is in the list that it gets`);
      seeds.delete(letter);
      await writeFiles(letter, list, id);
    },
    configureSeed: async (letter, members) => {
      seeds.add(letter);
      const own = `server.${seedId}=${addressOf(letter)}:2888:3888:observer`;
      await writeFiles(letter, members, seedId, 'peerType=observer', own);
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
      invariant(
        servers.stateOf(addressOf(letter)) === 'stopped',
        `${letter} is down when its disk is emptied`,
      );
      await rm(join(dataOf(letter), 'version-2'), { recursive: true, force: true });
    },
    favour: async (letter) => {
      const disk = join(dataOf(letter), 'version-2');
      await mkdir(disk, { recursive: true });
      await writeFile(join(disk, 'currentEpoch'), '1');
      await writeFile(join(disk, 'acceptedEpoch'), '1');
    },
    start: (letter) => servers.start(addressOf(letter)),
    end: (letter, signal) => servers.kill(addressOf(letter), signal),
    hang: (letter) => servers.pause(addressOf(letter)),
    wake: (letter) => servers.unpause(addressOf(letter)),
    isSeed: (letter) => seeds.has(letter),
    heldBy: (letter) => lists.get(letter) ?? [],
    awake: (letter) => servers.stateOf(addressOf(letter)) === 'running',
    copyLogs: async (folder) => {
      for (const letter of lists.keys()) {
        const log = servers.logOf(addressOf(letter));
        if (existsSync(log)) await copyFile(log, join(folder, `${letter}.log`));
      }
    },
    dispose: servers.stopAll,
  };
}
