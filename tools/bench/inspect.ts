// The part `inspect` of `npm run bench:recover`: `tree` and `history` beside ZooKeeper's own tools, on the same files.
// ZooKeeper's classes write those files (WriteData.java). No server runs.

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as z from 'zod';
import { findDistribution } from '../../src/lab/processes/zookeeper-distribution.js';
import { historySchema } from '../../src/output/history/history-schema.js';
import { quote } from '../../src/remote/quote.js';
import { secondsCell } from './backup.js';
import { ratioWithRange } from './rounds.js';
import { expectStatus, type Table, type Timed, timed } from './timed.js';

/** The tools need it, and a server does not. Debian's ZooKeeper brings it. */
const commonsCli = '/usr/share/java/commons-cli.jar';
const million = 1_000_000;

/** Seconds until the line has ended well. */
async function secondsOf(line: string): Promise<number> {
  const startMs = performance.now();
  await promisify(execFile)('bash', ['-o', 'pipefail', '-c', line], { maxBuffer: 2 ** 28 });
  return (performance.now() - startMs) / 1000;
}

function requireZnodes({ end }: Timed): void {
  const { znodes } = z.object({ total: z.object({ znodes: z.int() }) }).parse(JSON.parse(end.out)).total;
  if (znodes < million) throw new Error(`tree has found ${znodes} znodes`);
}

function requireDeletion({ end }: Timed): void {
  const [first] = historySchema.parse(JSON.parse(end.out)).deletions;
  if (first?.path !== '/jobs' || first.znodes !== 3000)
    throw new Error('history has not put the deletion first');
}

const megabytesCell = (all: readonly Timed[]): string =>
  `${Math.round(Math.max(...all.map(({ peakMb }) => peakMb)))} MB`;

export async function inspectTables(rounds: number): Promise<readonly Table[]> {
  const found = await findDistribution('3.9');
  if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
  const home = mkdtempSync(join(tmpdir(), 'succession-inspect-'));
  const folder = join(home, 'data');
  const java = (...words: readonly string[]): string =>
    quote(found.distribution.java, '-cp', `${found.distribution.classPath}:${commonsCli}`, ...words);
  const write = async (shape: string, count: number): Promise<void> => {
    rmSync(folder, { recursive: true, force: true });
    await secondsOf(java(join(import.meta.dirname, 'WriteData.java'), folder, shape, String(count)));
  };
  const ours = async (words: readonly string[]): Promise<Timed> => {
    const result = await timed(home, [...words, '--from-folder', folder, '-o', 'json']);
    expectStatus(result.end, 0);
    (words[0] === 'tree' ? requireZnodes : requireDeletion)(result);
    return result;
  };
  const tool = (name: string, kind: string, ...words: readonly string[]): string => {
    const file = readdirSync(join(folder, 'version-2')).find((one) => one.startsWith(kind)) ?? kind;
    return java(`org.apache.zookeeper.server.${name}`, join(folder, 'version-2', file), ...words);
  };
  const compared = async (
    words: readonly string[],
    peer: string,
    line: string,
  ): Promise<readonly string[]> => {
    const [theirs, results]: [number[], Timed[]] = [[], []];
    for (let round = 0; round < rounds; round += 1) {
      theirs.push(await secondsOf(line));
      results.push(await ours(words));
    }
    const seconds = results.map(({ ms }) => ms / 1000);
    const figures = [secondsCell(theirs), secondsCell(seconds), ratioWithRange(seconds, theirs)];
    return [words.join(' '), peer, ...figures, megabytesCell(results)];
  };
  try {
    await write('znodes', million);
    const summary = tool('SnapshotRecursiveSummary', 'snapshot', '/', '2');
    const ofTree = await compared(['tree'], 'SnapshotRecursiveSummary', summary);
    await write('busy', million);
    const search = `${tool('persistence.TxnLogToolkit', 'log')} | grep -a /jobs`;
    const speed = [
      ['a million znodes or transactions', 'peer', 'its time', 'our time', 'ratio', 'memory'],
      ofTree,
      await compared(['history'], 'TxnLogToolkit with grep', search),
      await compared(['history', '/jobs'], 'TxnLogToolkit with grep', search),
    ];
    const memory = [['transactions', 'clients', 'history --details', 'memory']];
    for (const shape of ['busy', 'scattered'])
      for (const count of [million, 10 * million]) {
        await write(shape, count);
        const result = await ours(['history', '--details']);
        const clients = shape === 'busy' ? 200 : count / 4;
        memory.push([
          String(count),
          String(clients),
          secondsCell([result.ms / 1000]),
          megabytesCell([result]),
        ]);
      }
    return [speed, memory];
  } finally {
    rmSync(home, { recursive: true });
  }
}
