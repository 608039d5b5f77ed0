// A lab of three members and a spare host, whose servers have a tree of a given size.

import { execFile } from 'node:child_process';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { hostDirectory } from '../../../src/lab/processes/lab-files.js';
import { type Lab, orderServer, startLab } from '../../../src/lab/processes/lab.js';
import type { Distribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { addressesIn, ensembleOf } from '../../../src/model/ensemble.js';
import { signal } from '../measure.js';

const nodeBytes = 400;

/** A heap for the tree, and Java's usual collector. As in every lab, only the quick compiler runs: the servers share one machine. */
export const serverOptions = '-Xms3g -Xmx3g -XX:-UseSerialGC -XX:+UseG1GC -XX:CompileThresholdScaling=1';

export const trees = {
  small: { nodes: 1000, sessions: 0, rounds: 5 },
  large: { nodes: 1_000_000, sessions: 2000, rounds: 3 },
};

/** The sessions of each library. 6 s was the default of Kafka, and 18 s is. */
export const timeoutsMs = [6000, 6000, 6000, 18_000, 18_000, 18_000];

/** Writes the folder `version-2` of a server with so many nodes into `folder`. */
export async function writeTree(folder: string, classPath: string, nodes: number): Promise<void> {
  const program = fileURLToPath(new URL('WriteTree.java', import.meta.url));
  await promisify(execFile)('java', ['-cp', classPath, program, folder, `${nodes}`, `${nodeBytes}`]);
}

/** The servers still load the tree when it returns. The lab ends with this process. */
export async function filledLab(folder: string, distribution: Distribution, nodes: number): Promise<Lab> {
  const tree = join(folder, 'tree');
  await writeTree(tree, distribution.classPath, nodes);
  const ensemble = ensembleOf([1, 2, 3].map((id) => ({ id, address: `zk${id}` })));
  // The lab's daemon hands its environment to the servers.
  process.env['_JAVA_OPTIONS'] = serverOptions;
  const started = await startLab(
    {
      directory: join(folder, 'lab'),
      distribution,
      name: 'bench',
      idPolicy: 'explicit',
      ensemble,
      spareAddresses: ['zk4'],
      tickMs: 2000,
      initLimit: 60,
      lingerMs: 1000,
    },
    signal,
  );
  delete process.env['_JAVA_OPTIONS'];
  if (started.kind === 'refused') throw new Error(started.reason);
  const { lab } = started;
  for (const address of addressesIn(ensemble)) await orderServer(lab.directory, 'kill', address);
  for (const address of addressesIn(ensemble)) {
    const data = join(hostDirectory(lab.directory, address), 'data', 'version-2');
    await rm(data, { recursive: true, force: true });
    await cp(join(tree, 'version-2'), data, { recursive: true });
    await orderServer(lab.directory, 'start', address);
  }
  return lab;
}
